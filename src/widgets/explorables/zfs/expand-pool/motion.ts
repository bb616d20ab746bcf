/**
 * Animates a move in the pool tool: the copied or shifted sectors slide from their old positions to their new
 * ones, one after another.
 */
import { contentsOf } from '#course/models/expand-pool/contents.ts';
import type { Pool } from '#course/models/expand-pool/pool.ts';
import { elementOf, partOf } from '../pool-drawing/parts.ts';

/**
 * Durations in milliseconds: one sector's animation, the longest gap between two sectors, and the limit for all gaps
 * together.
 */
const TIMING = { sector: 250, gap: 160, total: 1400 } as const;

export function animateSectors(root: HTMLElement, before: Pool): Animation[] {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return [];
  const places = contentsOf(before).flatMap((disks) =>
    disks.flatMap(({ name, sectors }, column) =>
      sectors.map(({ label }, row) => ({ name, label, row, order: row * disks.length + column })),
    ),
  );
  const scale = root.getBoundingClientRect().width / root.offsetWidth;
  const moved = [...root.querySelectorAll<HTMLElement>('[data-part] .pool-sector')].flatMap((sector) => {
    const copies = places.filter(({ label }) => label === sector.dataset.label);
    const source = copies.find(({ name }) => name === partOf(sector)?.name) ?? copies[0];
    const column =
      source && elementOf(root, { kind: 'disk', name: source.name })?.querySelector('.pool-sectors');
    // If the old disk has left the picture, the new ones fill up one after another.
    if (!column) return [{ sector, order: places.length, from: { opacity: 0 } }];
    if (column.children[source.row] === sector) return [];
    const [start, end] = [column.getBoundingClientRect(), sector.getBoundingClientRect()];
    const pitch = end.height + Number.parseFloat(getComputedStyle(sector).marginBottom) * scale;
    const [x, y] = [start.left - end.left, start.bottom - (source.row + 1) * pitch - end.top];
    const from: Keyframe = { translate: `${x / scale}px ${y / scale}px` };
    return [{ sector, order: source.order, from }];
  });
  const gap = Math.min(TIMING.gap, TIMING.total / moved.length);
  return moved
    .sort((a, b) => a.order - b.order)
    .map(({ sector, from }, at) =>
      sector.animate([{ ...from, offset: 0 }], {
        duration: TIMING.sector,
        delay: (at + 1) * gap,
        easing: 'ease-out',
        fill: 'backwards',
      }),
    );
}
