/** Lays out and draws a ZFS pool's vdevs for the picture questions, in rows of up to six disks. */
import { At } from '../../../ui/drawings/cast/At.tsx';
import { Disk } from '../../../ui/drawings/cast/Disk.tsx';
import type { Box } from '../../../ui/drawings/cast/geometry.ts';
import { Label, ToneSign } from '../../../ui/drawings/cast/Label.tsx';
import type { Tone } from '../../../ui/drawings/StatusIcon.tsx';
import { DRAWING_WIDTH } from '../drawing.ts';

interface DiskLook {
  /** Up to four letters, such as `sda`. */
  readonly label: string;
  readonly state?: 'present' | 'missing' | 'broken' | 'resilvering' | undefined;
}

export interface VdevLook {
  readonly title: string;
  readonly disks: readonly DiskLook[];
  /** A word or two below the disks. */
  readonly note?: string | undefined;
  /** Colours the frame and the note. */
  readonly tone?: Tone | undefined;
}

const CELL = { width: 48, height: 56 } as const;
const ROW_HEIGHT = 114;
const PADDING = 3;
const GAP = 4;

/** The boxes of vdevs with these numbers of disks and of their disks, and where the last row ends. */
export function placeVdevs(counts: readonly number[], top: number) {
  const rows: { width: number; vdevs: { x: number; width: number; count: number }[] }[] = [];
  for (const count of counts) {
    const width = Math.max(count, 2) * CELL.width + 2 * PADDING;
    const row = rows.at(-1);
    if (row && row.width + GAP + width <= DRAWING_WIDTH) {
      row.vdevs.push({ x: row.width + GAP, width, count });
      row.width += GAP + width;
    } else rows.push({ width, vdevs: [{ x: 0, width, count }] });
  }
  const vdevs = rows.flatMap((row, line) =>
    row.vdevs.map(({ x, width, count }) => {
      const y = top + line * (ROW_HEIGHT + GAP);
      const box: Box = { x: x + (DRAWING_WIDTH - row.width) / 2, y, width, height: ROW_HEIGHT };
      const left = box.x + (width - count * CELL.width) / 2;
      const cell = (at: number): Box => ({ ...CELL, x: left + at * CELL.width, y: y + 27 });
      return { box, disks: Array.from({ length: count }, (_, at) => cell(at)) };
    }),
  );
  return { vdevs, bottom: top + rows.length * (ROW_HEIGHT + GAP) };
}

export function VdevFrame({ tone, ...box }: Box & Pick<VdevLook, 'tone'>) {
  const stroke = `var(--${tone ?? 'line-strong'})`;
  return <rect {...box} rx={9} fill="var(--panel)" stroke={stroke} stroke-width={tone ? 2 : 1} />;
}

function PoolDisk({ label, state, x, y }: DiskLook & Box) {
  return (
    <At x={x + CELL.width / 2} y={y}>
      <Disk x={-18} y={4} width={36} height={33} state={state === 'resilvering' ? 'present' : state} />
      {state === 'resilvering' && <ToneSign x={0} y={26} scale={1.2} tone="degraded" />}
      <Label x={0} y={50} colour={state === 'broken' ? 'failed' : 'ink'}>
        {label}
      </Label>
    </At>
  );
}

export function Vdevs({ vdevs, top }: { readonly vdevs: readonly VdevLook[]; readonly top: number }) {
  const counts = vdevs.map(({ disks }) => disks.length);
  return (
    <>
      {placeVdevs(counts, top).vdevs.map(({ box, disks: cells }, index) => {
        const { title = '', disks = [], note = '', tone } = vdevs[index] ?? {};
        const centre = box.x + box.width / 2;
        return (
          <g key={index}>
            <VdevFrame {...box} tone={tone} />
            <Label x={centre} y={box.y + 18} isBold>
              {title}
            </Label>
            {cells.map((cell, at) => (
              <PoolDisk key={at} {...cell} label="" {...disks[at]} />
            ))}
            <Label x={centre} y={box.y + ROW_HEIGHT - 7} colour={tone ?? 'muted'}>
              {note}
            </Label>
          </g>
        );
      })}
    </>
  );
}
