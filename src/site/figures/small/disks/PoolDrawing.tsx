/** Draws a pool as a frame around its vdevs, and a vdev as a frame around its disks and their blocks. */
import type { ComponentChildren } from 'preact';
import { POOL } from '../../../../course/models/expansion/levels.ts';
import type { PoolVdev } from '../../../../course/models/expansion/pool.ts';
import { type FilledDisk, fillDisks, type Sector } from '../../../../course/models/pool-design/blocks.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Disks, Vdev, Vdevs } from '../../../../widgets/ui/drawings/Pool.tsx';
import { Status, type Tone } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { TB } from './example-pool.ts';
import { Block, BlockDisk, type BlockKind, type Note } from './parts.tsx';
import { diskTexts } from './texts.ts';
import './pool-drawing.css';

interface PoolProps {
  readonly lang: Lang;
  readonly status?: Note;
  readonly children: ComponentChildren;
}

export function PoolFrame({ lang, status, children }: PoolProps) {
  return (
    <div class="disks-pool" data-lost={status?.tone === 'failed'}>
      <p class="disks-pool-head">
        <b>{diskTexts(lang)('pool', { name: POOL })}</b>
        {status && <Status tone={status.tone}>{status.text}</Status>}
      </p>
      <Vdevs>{children}</Vdevs>
    </div>
  );
}

interface VdevProps {
  readonly vdev: PoolVdev;
  readonly heading: string;
  readonly tone?: Tone | undefined;
  /** How many blocks a disk holds per terabyte. */
  readonly rowsPerTerabyte?: number;
  readonly hasSizes?: boolean;
  readonly diskTone?: (disk: FilledDisk) => Tone | undefined;
  /** The names of the blocks that have just arrived. */
  readonly arrived?: readonly string[];
}

export function VdevFrame(props: VdevProps) {
  const { vdev, heading, tone, rowsPerTerabyte = 1.5, hasSizes, diskTone, arrived = [] } = props;
  const kindOf = (disk: FilledDisk, { isParity, block }: Sector): BlockKind => {
    if (diskTone?.(disk) === 'failed') return 'gone';
    if (isParity) return 'parity';
    return arrived.includes(block.name) ? 'new' : 'data';
  };
  return (
    <Vdev heading={heading} tone={tone} style={{ '--disks': vdev.disks.length }}>
      <Disks>
        {fillDisks(vdev, vdev.blocks).map((disk) => (
          <BlockDisk
            key={disk.name}
            name={disk.name}
            size={hasSizes ? `${disk.sizeBytes / TB}\u00a0TB` : undefined}
            tone={diskTone?.(disk)}
            rows={(disk.sizeBytes / TB) * rowsPerTerabyte}
          >
            {disk.sectors.map((sector) => (
              <Block key={sector.label} kind={kindOf(disk, sector)}>
                {sector.isParity ? sector.label.charAt(0) : sector.label}
              </Block>
            ))}
          </BlockDisk>
        ))}
      </Disks>
    </Vdev>
  );
}
