/**
 * Draws the messages of one Ceph write as arrows: from the VM to the primary OSD's node, and from there to the
 * replicas.
 */

import type { ComponentChildren } from 'preact';
import { Wires } from '../../../authoring.ts';

interface Props {
  readonly nodes: number;
  /** The position of each acting OSD's node, the primary first. */
  readonly positions: readonly number[];
  /** The hop to highlight: between the VM and the primary (`client`), or between the primary and the `replicas`. */
  readonly leg: 'client' | 'replicas' | undefined;
  readonly isReply: boolean;
  /** The element that shows the VM. */
  readonly children: ComponentChildren;
}

const BOTTOM = 100;
const CLIENT_BOTTOM = 42;

export function Arrows({ nodes, positions, leg, isReply, children }: Props) {
  const [primary = 50, ...replicas] = positions.map((at) => (100 * (at + 0.5)) / nodes);
  const toClient = { id: 'client', from: { x: 50, y: CLIENT_BOTTOM }, to: primary, top: 60 };
  const toReplicas = replicas.map((to) => {
    const distance = Math.round(((to - primary) * nodes) / 100);
    const x = primary + (Math.sign(distance) * (20 - 4 * Math.abs(distance))) / Math.sqrt(nodes) / 1.6;
    return { id: 'replicas', from: { x, y: BOTTOM }, to, top: 72 - 12 * Math.abs(distance) };
  });
  const arrows = [toClient, ...toReplicas];
  const wires = arrows.map(({ id, from, to, top }) => ({
    path: `M${from.x} ${from.y}C${from.x} ${top} ${to} ${top} ${to} ${BOTTOM}`,
    class: id === leg ? 'cx-active' : undefined,
  }));
  return (
    <div class="cx-arrows" data-reply={isReply}>
      <Wires wires={wires} />
      {arrows
        .filter(({ id }) => id === leg)
        .map(({ from, to }) => (
          <i
            key={`${to} ${isReply}`}
            class="cx-tip"
            data-up={isReply && leg === 'client'}
            style={{ left: `${isReply ? from.x : to}%`, top: `${isReply ? from.y : BOTTOM}%` }}
          />
        ))}
      {children}
    </div>
  );
}
