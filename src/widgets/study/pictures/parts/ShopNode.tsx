/** Draws a node with the example VM ("the shop") or its replica during a quiz question's fault animation. */
import type { ComponentChildren } from 'preact';
import { fateOf, hasQuorum, nodeName, type Situation } from '#course/quiz/pictures/cluster-fate.ts';
import type { Box } from '../../../ui/drawings/cast/geometry.ts';
import { Server, type ServerState } from '../../../ui/drawings/cast/Server.tsx';
import { EmptyLot, Shop } from '../../../ui/drawings/cast/Shop.tsx';
import { eased } from '../../../ui/live-figure/time.ts';

/** The second at which each phase begins: the fault, the vote count, the fencing and the VM's restart. */
export const PHASES = { fault: 0.3, count: 0.9, reset: 1.5, start: 2.1 } as const;
export const STATE_COLOURS = { on: 'healthy', off: 'muted', blocked: 'blocked', fenced: 'fenced' } as const;

/** Enlarges a node's box to its tap target, so that the two outlines do not touch. */
export function around({ x, y, width, height }: Box): Box {
  return { x: x - 4, y: y - 4, width: width + 8, height: height + 8 };
}

interface Props extends Box {
  /** The cluster after the fault. */
  readonly situation: Situation;
  readonly node: number;
  readonly time: number;
  /** Whether the node was off before the fault. */
  readonly wasOff: boolean;
  /** Whether the fault takes the shop's only disk. */
  readonly hasLostDisk?: boolean;
  /** The scale of the shop's symbol. */
  readonly scale: number;
  readonly children: ComponentChildren;
}

export function stateAt(moment: Pick<Props, 'situation' | 'node' | 'time' | 'wasOff'>): ServerState {
  const { situation, node, time, wasOff } = moment;
  const fate = fateOf(situation, node);
  if (fate === 'dead') return wasOff || time >= PHASES.fault ? 'off' : 'on';
  if (fate === 'reset' && time >= PHASES.reset) return 'fenced';
  return time >= PHASES.count && !hasQuorum(situation, node) ? 'blocked' : 'on';
}

export function ShopNode(props: Props): ComponentChildren {
  const { situation, node, time, wasOff, hasLostDisk, scale, children, ...box } = props;
  const fate = fateOf(situation, node);
  const isHome = node === situation.shop;
  const place = { x: box.width / 2, y: 38, scale };
  const closed =
    fate === 'dead' || fate === 'reset' || hasLostDisk
      ? eased(time, PHASES[fate === 'reset' ? 'reset' : 'fault'], 0.5)
      : 0;
  const arrived = fate === 'takesOver' || fate === 'unreachable' ? eased(time, PHASES.start - 0.3, 0.3) : 0;
  const tone = fate === 'unreachable' && time >= PHASES.count ? 'degraded' : undefined;
  return (
    <Server {...box} name={nodeName(node)} state={stateAt(props)}>
      {!isHome && situation.replica && <EmptyLot {...place} opacity={1 - arrived} />}
      <Shop
        {...place}
        opacity={isHome ? 1 : arrived}
        open={isHome ? 1 - closed : eased(time, PHASES.start, 0.7)}
        tone={tone}
      />
      {children}
    </Server>
  );
}
