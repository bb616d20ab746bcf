/** A node's folder, such as its copy of /etc/pve, and the sheets that lie in it. */
import { At, type Box, Label, type Layout, type Placement, type Point, type Tone } from '../authoring.ts';

export const FOLDER_HEIGHT = 110;
const TAB = { perLetter: 9.25, height: 19 } as const;
const SHEET = { widths: { wide: 144, narrow: 108 }, height: 38, pitch: 42, fold: 8 } as const;

/** The centre of a sheet in a folder, counted from 0. */
export const sheetSlotOf = ({ x, y, width }: Box, at: number): Point => ({
  x: x + width / 2,
  y: y + TAB.height + 25 + at * SHEET.pitch,
});

export function Folder({ x, y, width, height, name = '/etc/pve' }: Box & { readonly name?: string }) {
  const tab = `M0 5q0-5 5-5H${Math.min(TAB.perLetter * name.length, width - 17)}l12 ${TAB.height}`;
  return (
    <At x={x} y={y}>
      <path
        d={`${tab}H${width - 5}q5 0 5 5V${height - 5}q0 5-5 5H5q-5 0-5-5z`}
        fill="var(--shutter)"
        stroke="var(--line-strong)"
        stroke-width={1.2}
      />
      <Label x={7} y={16} anchor="start" isBold>
        {name}
      </Label>
    </At>
  );
}

const ICONS = {
  settings: 'M-9-6H9M-9 0H9M-9 6H9M-4-8.5v5M4-2.5v5M-2 3.5v5',
  bridge: 'M-9-7H9V4H5V8H-5V4H-9zM-4-7v4M0-7v4M4-7v4',
  user: 'M-10-8H10V8H-10zM-6.5-2a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0M-7 5q3-4 6 0M3-2h4M3 2h4',
} as const;

interface SheetProps extends Placement {
  readonly layout: Layout;
  readonly icon: keyof typeof ICONS;
  /** Two lines. */
  readonly children: string;
  /** Draws attention to the sheet. */
  readonly tone?: Tone | undefined;
}

/** A page with a folded corner, centred on the point. On a phone, it has no room for its icon. */
export function Sheet({ layout, icon, children, tone, ...place }: SheetProps) {
  const { height, fold } = SHEET;
  const width = SHEET.widths[layout];
  const isWide = layout === 'wide';
  return (
    <At {...place} tone={tone}>
      <At x={-width / 2} y={-height / 2}>
        <path
          d={`M0 0H${width - fold}l${fold} ${fold}V${height}H0zM${width - fold} 0v${fold}h${fold}`}
          fill={tone ? 'var(--ground)' : 'var(--panel)'}
          stroke={tone ? 'var(--tone)' : 'var(--line-strong)'}
          stroke-width={tone ? 2 : 1}
        />
        {isWide && (
          <At x={19} y={height / 2}>
            <path d={ICONS[icon]} fill="none" stroke="var(--ink)" stroke-width={1.5} />
          </At>
        )}
        <Label x={isWide ? 37 : 5} y={15.5} anchor="start">
          {children}
        </Label>
      </At>
    </At>
  );
}
