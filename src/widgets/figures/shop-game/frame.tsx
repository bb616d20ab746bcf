/** A frame of the game: a round that the simulator has played, shown as a time-lapse, and the sentences on it. */
import { Hammer, type LucideIcon, Power, Scissors, Wrench } from 'lucide-preact';
import {
  brokenParts,
  type Game,
  NODES,
  type PartId,
  partOf,
  partsIn,
} from '#course/models/shop-game/game.ts';
import {
  CUSTOMER_S,
  isOpenTwice,
  openNodeOf,
  otherNode,
  ROUND_S,
  type Round,
  type Snapshot,
} from '#course/models/shop-game/rounds.ts';
import { durationText, type Frame, type Handle, type Lang, type Layout, linear } from '../authoring.ts';
import { GameDrawing } from './GameDrawing.tsx';
import { handlePlaceOf } from './layout.ts';
import { gameTexts } from './texts.ts';

/** Seconds of playback for a round in which the shop closes or opens, and for any other. */
const PLAYBACK_S = { eventful: 6, quiet: 3 } as const;
/** Before the first move, an order takes so long to reach the shop. */
const IDLE_ORDER_S = 2.5;
/** A replication run is drawn during so many snapshots before its result. */
const COPY_SAMPLES = 6;

const ICONS: Partial<Record<ReturnType<typeof partOf>['kind'], LucideIcon>> = {
  node: Power,
  qdevice: Power,
  disk: Hammer,
};

/** Corosync numbers its links from 0. */
function namesOf(id: PartId) {
  const { kind, node = '', number = 1 } = partOf(id);
  return { kind, node, number: kind === 'link' ? number - 1 : number };
}

function handleOf(game: Game, id: PartId, lang: Lang, layout: Layout): Handle {
  const text = gameTexts(lang);
  const { kind, node, number } = namesOf(id);
  const isBroken = brokenParts(game).includes(id);
  return {
    ...handlePlaceOf(layout, id),
    action: id,
    icon: isBroken ? Wrench : (ICONS[kind] ?? Scissors),
    label: text(`${kind}.label`, { number }),
    name: text(`${kind}.${isBroken ? 'repair' : 'break'}`, { node, number }),
  };
}

/** The sentence while the game's last move plays. */
export function moveText(game: Game, lang: Lang): string {
  const text = gameTexts(lang);
  const move = game.moves.at(-1);
  if (!move) return text('building');
  const { kind, node, number } = namesOf(move);
  const part = text(`${kind}.part`, { node, number });
  return text(brokenParts(game).includes(move) ? 'broken' : kind === 'disk' ? 'replaced' : 'repaired', {
    part,
  });
}

function stateOf({ snapshots, end }: Round) {
  const [before] = snapshots;
  if (!openNodeOf(end)) return 'closed';
  if (isOpenTwice(end)) return 'openTwice';
  if (!before) return 'open';
  return !openNodeOf(before) ? 'openAgain' : snapshots.every(openNodeOf) ? 'staysOpen' : 'wasClosed';
}

const holderOf = ({ nodes }: Snapshot, order = 1) => (nodes.PMX1.orders.includes(order) ? 'PMX1' : 'PMX2');

/** Whether the shop is open, and the orders that this round has cost. */
function outcomeText(round: Round, lang: Lang): string {
  const text = gameTexts(lang);
  const { snapshots, end, closedS, node } = round;
  const harms = (['missing', 'lost'] as const).flatMap((harm) => {
    const added = end[harm].filter((order) => !snapshots[0]?.[harm].includes(order));
    return added.length > 0 ? text.plural(harm, added.length, { holder: holderOf(end, added[0]) }) : [];
  });
  return [text(stateOf(round), { node, duration: durationText(closedS) }), ...harms].join(' ');
}

/** The replication run that is about to arrive at this position among the snapshots. */
function copyingAt(snapshots: readonly Snapshot[], position: number) {
  for (let at = Math.floor(position) + 1; at < position + COPY_SAMPLES; at++) {
    const [earlier, later] = [snapshots[at - 1]?.nodes, snapshots[at]?.nodes];
    const to = NODES.find(
      (node) =>
        later && !later[node].shop && (later[node].orders.at(-1) ?? 0) > (earlier?.[node].orders.at(-1) ?? 0),
    );
    if (to) return { to, share: 1 - (at - position) / COPY_SAMPLES };
  }
  return undefined;
}

export interface GameFrame extends Frame {
  readonly snapshot: Snapshot;
  /** The share of the round that has passed. */
  readonly share: number;
}

interface Input {
  readonly lang: Lang;
  readonly layout: Layout;
  readonly game: Game;
  readonly round: Round;
  readonly time: number;
  /** When the round began to play. */
  readonly startedAt: number;
}

export function gameFrame({ lang, layout, game, round, time, startedAt }: Input): GameFrame {
  const text = gameTexts(lang);
  const { snapshots, end, reason, node, note } = round;
  const names = { node, other: otherNode(node), holder: holderOf(end) };
  const isIdling = snapshots.length === 0;
  const isEventful = new Set(snapshots.map(openNodeOf)).size > 1 && openNodeOf(end) !== undefined;
  const endsAt = startedAt + PLAYBACK_S[isEventful || reason === 'reset' ? 'eventful' : 'quiet'];
  const share = isIdling ? 1 : linear(time, startedAt, endsAt - startedAt);
  // The first snapshot is from before the move, which the picture already shows.
  const position = Math.max(1, share * (snapshots.length - 1));
  const snapshot = snapshots[Math.floor(position)] ?? end;
  const isOver = share === 1;
  const ordering = isIdling ? time / IDLE_ORDER_S : isOver ? 0 : (share * ROUND_S) / CUSTOMER_S + 0.5;
  const copying = copyingAt(snapshots, position);
  return {
    picture: (
      <GameDrawing
        layout={layout}
        game={game}
        snapshot={snapshot}
        time={time}
        copying={copying}
        ordering={ordering % 1}
      />
    ),
    result: isOver ? outcomeText(round, lang) : moveText(game, lang),
    detail: isOver
      ? [text(`why.${reason}`, names), ...(note ? [text(`note.${note}`, names)] : [])].join(' ')
      : '',
    handles: partsIn(game).map((id) => handleOf(game, id, lang, layout)),
    nextStop: isOver ? undefined : endsAt,
    isIdling,
    snapshot,
    share,
  };
}
