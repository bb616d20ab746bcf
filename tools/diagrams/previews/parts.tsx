/** What the previews' drawings need besides the cast. */
import type { ComponentChildren } from 'preact';
import { At } from '#widgets/ui/drawings/cast/At.tsx';
import { Block, type BlockState } from '#widgets/ui/drawings/cast/Block.tsx';
import { Disk } from '#widgets/ui/drawings/cast/Disk.tsx';
import type { Box, Point } from '#widgets/ui/drawings/cast/geometry.ts';
import { Label } from '#widgets/ui/drawings/cast/Label.tsx';

/** A line whose head is at the point, turned clockwise from pointing right. */
export function Arrow({ path, x, y, degrees }: Point & { path: string; degrees: number }) {
  return (
    <g fill="none" stroke="var(--accent)" stroke-width={4}>
      <path d={path} />
      <path d="M-9-8L0 0L-9 8" transform={`translate(${x} ${y}) rotate(${degrees})`} />
    </g>
  );
}

/** A terminal as wide as the drawing. */
export function Commands({ y, lines }: { y: number; lines: readonly string[] }) {
  return (
    <At x={0} y={y}>
      <rect x={2} width={316} height={lines.length * 26 + 18} rx={8} fill="var(--metal)" />
      {lines.map((line, at) => (
        <text key={line} class="command" x={16} y={28 + at * 26} fill="var(--on-metal)">
          <tspan fill="var(--light)"># </tspan>
          {line}
        </text>
      ))}
    </At>
  );
}

export function Vdev({ name, children, ...box }: Box & { name: string; children: ComponentChildren }) {
  return (
    <At x={box.x} y={box.y}>
      <rect
        width={box.width}
        height={box.height}
        rx={10}
        fill="var(--panel)"
        stroke="var(--metal)"
        stroke-width={1.5}
      />
      <Label x={12} y={23} anchor="start" size={16} isBold>
        {name}
      </Label>
      {children}
    </At>
  );
}

/** A disk that is 54 units wide, with its blocks from the top down. */
export function FilledDisk({ x, y, blocks }: Point & { blocks: readonly BlockState[] }) {
  return (
    <Disk x={x} y={y} width={54} height={blocks.length * 28 + 24}>
      {blocks.map((state, at) => (
        <Block key={at} x={27} y={30 + at * 28} width={40} state={state}>
          {state === 'parity' ? 'P' : ''}
        </Block>
      ))}
    </Disk>
  );
}
