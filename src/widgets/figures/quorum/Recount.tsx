/** Each node's tray of votes. After a change, the votes that a node loses drop out, and those it gains arrive. */
import {
  between,
  eased,
  type Lang,
  liveFigureTexts,
  type Point,
  type ServerState,
  slotOf,
  type Tone,
  useLang,
  Vote,
  VoteTray,
} from '../authoring.ts';
import type { Count } from './count.ts';
import { quorumTexts } from './texts.ts';

/** A change of the cluster, `age` seconds after it happened. */
export interface Change {
  readonly before: Count;
  readonly after: Count;
  readonly age: number;
}

/** A cluster in which nothing is changing. */
export const settled = (count: Count): Change => ({
  before: count,
  after: count,
  age: Number.POSITIVE_INFINITY,
});

const TRAVEL = { start: 0.4, duration: 1 } as const;
/** The QDevice decides once its vote is back. */
const DECISION_START = 1.6;
const QDEVICE = 0;

const isDecidedAnew = ({ before, after }: Change): boolean => before.chosen.join() !== after.chosen.join();

/** The seconds until all votes have arrived. */
export function recountDuration(change: Change): number {
  const isSent = isDecidedAnew(change) && change.after.chosen.length > 0;
  return (isSent ? DECISION_START : TRAVEL.start) + TRAVEL.duration;
}

/** The count that the nodes go by at this moment. */
export const currentCount = (change: Change): Count =>
  change.age < recountDuration(change) ? change.before : change.after;

/** How a node looks. It loses power at once, and quorum only when the votes are counted. */
export function nodeLook(
  lang: Lang,
  change: Change,
  id: number,
): { state: ServerState; badge?: { tone: Tone; text: string } } {
  const text = liveFigureTexts(lang);
  if (!change.after.tallies.has(id))
    return { state: 'off', badge: { tone: 'unknown', text: text('server.off') } };
  const tally = currentCount(change).tallies.get(id);
  if (!tally) return { state: 'on' };
  // While the votes travel, a node claims nothing.
  if (change.age < recountDuration(change)) return { state: tally.isQuorate ? 'on' : 'blocked' };
  return tally.isQuorate
    ? { state: 'on', badge: { tone: 'healthy', text: text('server.quorate') } }
    : { state: 'blocked', badge: { tone: 'blocked', text: text('server.blocked') } };
}

/** Whose vote lies in each slot of a node's tray, beginning with its own. */
function votersOf({ tallies, situation }: Count, id: number): readonly number[] {
  const { members = [], fromDevice = 0 } = tallies.get(id) ?? {};
  const votesOf = (voter: number, count: number) => Array.from({ length: count }, () => voter);
  const nodes = [id, ...members.filter((member) => member !== id)];
  return [
    ...nodes.flatMap((node) => votesOf(node, situation.votes[node - 1] ?? 0)),
    ...votesOf(QDEVICE, fromDevice),
  ];
}

interface Props {
  readonly change: Change;
  /** The centre of each node's tray, in the order of their IDs. */
  readonly trays: readonly Point[];
  readonly qdevice?: Point | undefined;
  /** The ID of a node that has room for the slots only. */
  readonly unlabelled?: number;
}

function TravellingVotes({
  change,
  trays,
  qdevice,
  id,
  tray,
}: Props & { readonly id: number; readonly tray: Point }) {
  const { before, after, age } = change;
  const [held, due] = [votersOf(before, id), votersOf(after, id)];
  const slot = (at: number) => slotOf(tray, after.expected, at);
  const homeOf = (voter: number) =>
    voter === QDEVICE ? qdevice : slotOf(trays[voter - 1] ?? tray, after.expected, 0);
  const stays = (voter: number) =>
    held.includes(voter) && due.includes(voter) && !(voter === QDEVICE && isDecidedAnew(change));
  const kindOf = (voter: number) => (voter === QDEVICE ? 'qdevice' : voter === id ? 'self' : 'node');
  const share = eased(age, TRAVEL.start, TRAVEL.duration);
  /** A vote that is `away` of the way from its slot to its home, where it fades. */
  const travelling = (voter: number, at: number, away: number) => (
    <Vote
      from={kindOf(voter)}
      {...between(slot(at), homeOf(voter) ?? tray, away, voter === QDEVICE ? 0 : 26)}
      opacity={(1 - away) * 8}
    />
  );
  return (
    <g opacity={after.tallies.has(id) ? undefined : 0.3}>
      {held.map((voter, at) => {
        if (stays(voter)) return null;
        if (voter === QDEVICE && after.chosen.length > 0) return travelling(voter, at, share);
        return (
          <Vote
            key={at}
            from={kindOf(voter)}
            x={slot(at).x}
            y={tray.y + 26 * share}
            scale={1 - share / 2}
            opacity={1 - share}
          />
        );
      })}
      {due.map((voter, at) => {
        if (!stays(voter))
          return travelling(
            voter,
            at,
            1 - (voter === QDEVICE ? eased(age, DECISION_START, TRAVEL.duration) : share),
          );
        const from = held.indexOf(voter) + at - due.indexOf(voter);
        return <Vote key={at} from={kindOf(voter)} {...between(slot(from), slot(at), share)} />;
      })}
    </g>
  );
}

export function Recount(props: Props) {
  const { change, trays, unlabelled } = props;
  const text = quorumTexts(useLang());
  const { expected, quorum, tallies } = currentCount(change);
  return (
    <>
      {trays.map((tray, at) => {
        const tally = change.after.tallies.has(at + 1) ? tallies.get(at + 1) : undefined;
        const labels = tally &&
          at + 1 !== unlabelled && {
            needed: text.plural('tray.needed', quorum),
            count:
              change.age < recountDuration(change)
                ? ''
                : text('tray.count', { total: tally.total, expected }),
          };
        return (
          tally && (
            <VoteTray
              key={at}
              {...tray}
              slots={expected}
              needed={quorum}
              isQuorate={tally.isQuorate}
              labels={labels || undefined}
            />
          )
        );
      })}
      {trays.map((tray, at) => (
        <TravellingVotes key={at} {...props} id={at + 1} tray={tray} />
      ))}
    </>
  );
}
