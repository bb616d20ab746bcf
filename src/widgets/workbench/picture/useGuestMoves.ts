/** Animates a guest's move between nodes in the cluster picture, unless the user prefers reduced motion. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { NodeItem } from './view.ts';

/**
 * The animation's duration. It is longer than other transitions, because the eye has to follow the guest across the
 * whole picture.
 */
const MOVE_MS = 500;

function slide(diagram: HTMLElement, key: string, from: number, to: number): void {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  const boxes = diagram.querySelectorAll<HTMLElement>('.pic-node');
  const [source, target] = [boxes[from], boxes[to]];
  if (!source || !target) return;
  target.animate({ zIndex: [3, 3] }, MOVE_MS);
  target
    .querySelector(`[data-part="${CSS.escape(key)}"]`)
    ?.animate(
      { translate: [`${source.offsetLeft - target.offsetLeft}px`, '0px'] },
      { duration: MOVE_MS, easing: 'ease-out' },
    );
}

export function useGuestMoves(nodes: readonly NodeItem[]): RefObject<HTMLDivElement> {
  const diagram = useRef<HTMLDivElement>(null);
  const previous = useRef(nodes);
  useLayoutEffect(() => {
    const before = previous.current.map(({ guests }) =>
      guests.filter(({ isReplica }) => !isReplica).map(({ vmid }) => vmid),
    );
    previous.current = nodes;
    for (const [to, { guests }] of nodes.entries()) {
      for (const { key, vmid, isReplica } of guests) {
        if (isReplica || before[to]?.includes(vmid) || !diagram.current) continue;
        const from = before.findIndex((vmids) => vmids.includes(vmid));
        slide(diagram.current, key, from, to);
      }
    }
  }, [nodes]);
  return diagram;
}
