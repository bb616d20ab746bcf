/** The previews' drawings of the calculators and pool tools. Each is 320 by 320 units. */
import { yearHours } from '#availability/downtime.ts';
import { formatHours } from '#availability/notation/duration.ts';
import { formatNumber, significant } from '#availability/notation/format-number.ts';
import { formatPercentExactly } from '#availability/notation/percent.ts';
import { poolSpace } from '#simulator/zfs/space/pool-space.ts';
import { wholeDiskBytes } from '#simulator/zfs/vdev/device.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { PlannerPicture } from '#site/landing/PlannerPicture.tsx';
import { previewTexts } from '#site/page/link-preview.ts';
import { At } from '#widgets/ui/drawings/cast/At.tsx';
import { Block } from '#widgets/ui/drawings/cast/Block.tsx';
import { Customers } from '#widgets/ui/drawings/cast/Customer.tsx';
import { Disk } from '#widgets/ui/drawings/cast/Disk.tsx';
import { Label } from '#widgets/ui/drawings/cast/Label.tsx';
import { Shop } from '#widgets/ui/drawings/cast/Shop.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { Arrow, Commands, FilledDisk, Vdev } from './parts.tsx';

const Row = ({ height }: { height: number }) => (
  <rect x={2} width={316} height={height} rx={8} fill="var(--panel)" stroke="var(--line)" />
);

export const Architectures = () => (
  <At x={0} y={77}>
    <PlannerPicture />
  </At>
);

export function Downtimes() {
  const lang = useLang();
  return (
    <>
      <Shop x={68} y={10} open={0} tone="failed" scale={1.5} />
      <Customers x={136} y={96} scale={1.3} areTurnedAway />
      {previewTexts(lang)('label.perYear')
        .split('\n')
        .map((line, at) => (
          <Label key={line} x={304} y={90 + at * 24} anchor="end" size={20} colour="muted" isBold>
            {line}
          </Label>
        ))}
      {[0.99, 0.999, 0.9999].map((availability, at) => (
        <At key={availability} x={0} y={132 + at * 61}>
          <Row height={54} />
          <Label x={16} y={37} anchor="start" size={29} isBold>
            {formatPercentExactly(availability, lang)}
          </Label>
          <Label x={304} y={37} anchor="end" size={29} colour="failed" isBold>
            {formatHours((1 - availability) * yearHours.common, lang)}
          </Label>
        </At>
      ))}
    </>
  );
}

const TB = 1e12;
const DISKS = { count: 8, bytes: 4 * TB, sectorBytes: 4096 } as const;
const LAYOUTS: readonly Layout[] = [
  { type: 'mirror' },
  { type: 'raidz', parity: 2 },
  { type: 'raidz', parity: 1 },
];

export function Layouts() {
  const lang = useLang();
  const text = previewTexts(lang);
  const size = (bytes: number) => `${formatNumber(bytes / TB, lang, significant(3))} TB`;
  return (
    <>
      <Label x={160} y={22} size={20} colour="muted" isBold>
        {text('label.disks', { count: DISKS.count, size: `${DISKS.bytes / TB} TB` })}
      </Label>
      {LAYOUTS.map((layout, row) => {
        const [disks, redundant] = layout.type === 'raidz' ? [DISKS.count, layout.parity] : [2, 1];
        const vdev = {
          layout,
          disks,
          sectorBytes: DISKS.sectorBytes,
          memberBytes: wholeDiskBytes(DISKS.bytes),
        };
        const { usableBytes } = poolSpace(Array.from({ length: DISKS.count / disks }, () => vdev));
        return (
          <At key={row} x={0} y={36 + row * 95}>
            <Row height={88} />
            <Label x={14} y={29} anchor="start" size={21} isBold>
              {layout.type === 'raidz' ? `RAIDZ${layout.parity}` : text('label.mirrors')}
            </Label>
            <Label x={306} y={30} anchor="end" size={25} colour="data-sector" isBold>
              {size(usableBytes)}
            </Label>
            {Array.from({ length: DISKS.count }, (_, at) => {
              const isData = at % disks < disks - redundant;
              const spare = layout.type === 'raidz' ? 'parity' : 'stored';
              return (
                <Disk key={at} x={14 + at * 37} y={38} width={33} height={43}>
                  <Block x={16.5} y={26} width={24} height={20} state={isData ? 'new' : spare}>
                    {!isData && spare === 'parity' ? 'P' : ''}
                  </Block>
                </Disk>
              );
            })}
          </At>
        );
      })}
    </>
  );
}

export function Expansion() {
  const stripes = [0, 1, 2, 3];
  return (
    <>
      <Vdev x={2} y={62} width={254} height={184} name="raidz1-0">
        {[0, 1, 2].map((disk) => (
          <FilledDisk
            key={disk}
            x={10 + disk * 60}
            y={36}
            blocks={stripes.map((stripe) => (stripe % 3 === disk ? 'parity' : 'new'))}
          />
        ))}
        <Disk x={190} y={36} width={54} height={136} state="missing" />
      </Vdev>
      <g transform="rotate(9 280 70)">
        <FilledDisk x={250} y={12} blocks={stripes.map(() => 'free')} />
      </g>
      <Arrow path="M272 162q-6 36-52 36" x={220} y={198} degrees={180} />
      <Commands y={264} lines={['zpool attach tank raidz1-0 sdd']} />
    </>
  );
}
