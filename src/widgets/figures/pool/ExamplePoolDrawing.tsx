/** A pool with its vdevs and disks. Above it, the shop and its virtual disk show what the pool can still deliver. */
import { fatalLoss, isVdevLost } from '#course/models/expand-pool/failure.ts';
import { POOL } from '#course/models/expand-pool/levels.ts';
import type { PoolVdev } from '#course/models/expand-pool/pool.ts';
import { type FilledDisk, fillDisks, lostBlocks } from '#course/models/pool-setup/blocks.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import {
  At,
  Badge,
  Block,
  type Box,
  Customers,
  Disk,
  Label,
  type Layout,
  type Point,
  Shop,
  textWidth,
  useLang,
  WIDTHS,
} from '../authoring.ts';
import { poolTexts } from './texts.ts';

export const POOL_HEIGHT = 192;
/** The room below the pool for the labels of the handles on its disks. */
export const LABEL_ROOM = 44;
/** Where the pool begins if the shop stands above it. */
export const BELOW_SHOP = 98;
const DISK_HEIGHT = 102;
const BLOCK_ROWS = 2;
const PLAIN_BLOCK = { width: 20, height: 20 } as const;
const SPACING = { wide: { gap: 10, widest: 84 }, narrow: { gap: 3, widest: 66 } } as const;

export interface PlacedDisk extends FilledDisk, Box {}

export interface PoolPlan {
  readonly box: Box;
  readonly vdevs: readonly {
    readonly vdev: PoolVdev;
    readonly box: Box;
    readonly disks: readonly PlacedDisk[];
  }[];
}

/** Lays out the vdevs side by side, in the middle of the picture. */
export function planPool(vdevs: readonly PoolVdev[], layout: Layout, top: number): PoolPlan {
  const { gap, widest } = SPACING[layout];
  const count = vdevs.flatMap(({ disks }) => disks).length;
  const gaps = (count + 2 * vdevs.length + 1) * gap;
  const width = Math.min(widest, (WIDTHS[layout] - 4 - gaps) / count);
  const total = count * width + gaps;
  const box = { x: (WIDTHS[layout] - total) / 2, y: top, width: total, height: POOL_HEIGHT };
  let left = box.x + gap;
  return {
    box,
    vdevs: vdevs.map((vdev) => {
      const frame = { x: left, y: top + 32, width: vdev.disks.length * (width + gap) + gap, height: 152 };
      left += frame.width + gap;
      const disks = fillDisks(vdev, vdev.blocks).map((disk, at) => ({
        ...disk,
        x: frame.x + gap + at * (width + gap),
        y: frame.y + 26,
        width,
        height: DISK_HEIGHT,
      }));
      return { vdev, box: frame, disks };
    }),
  };
}

/** The centre of one of a disk's blocks. They fill two rows, column by column. */
export function sectorPlace({ x, y, width, sectors }: PlacedDisk, at: number): Point {
  const columns = Math.ceil(sectors.length / BLOCK_ROWS);
  const column = Math.floor(at / BLOCK_ROWS) - (columns - 1) / 2;
  return { x: x + width / 2 + column * 30, y: y + 48 + (at % BLOCK_ROWS) * 27 };
}

interface DiskProps extends Pick<PoolProps, 'newBlocks' | 'isPlain'> {
  readonly disk: PlacedDisk;
  readonly state?: 'present' | 'missing' | 'broken';
  /** In a lost pool, even the blocks on a working disk are out of reach. */
  readonly isPoolLost: boolean;
}

function PoolDisk({ disk, state = 'present', newBlocks = [], isPlain, isPoolLost }: DiskProps) {
  const { x, y, width, height, name, sectors } = disk;
  const stateOf = ({ block, isParity }: (typeof sectors)[number]) => {
    if (state === 'broken') return 'lost';
    if (isPoolLost) return 'free';
    if (isParity) return 'parity';
    return newBlocks.includes(block.name) ? 'new' : 'stored';
  };
  return (
    <>
      <Disk x={x} y={y} width={width} height={height} label={name} state={state} />
      {sectors.map((sector, at) => (
        <Block
          key={at}
          {...sectorPlace(disk, at)}
          {...(isPlain ? PLAIN_BLOCK : { width: 28 })}
          state={stateOf(sector)}
        >
          {isPlain ? '' : sector.label}
        </Block>
      ))}
    </>
  );
}

export function poolTone({ vdevs }: PoolPlan, failed: readonly string[]): 'healthy' | 'degraded' | 'failed' {
  if (
    fatalLoss(
      vdevs.map(({ vdev }) => vdev),
      failed,
    )
  )
    return 'failed';
  return failed.length > 0 ? 'degraded' : 'healthy';
}

interface PoolProps {
  readonly plan: PoolPlan;
  readonly failed?: readonly string[];
  /** Follows the pool's name, such as its size. Without it, only the vdevs are drawn. */
  readonly note?: string | undefined;
  /** The name of a vdev that has left the pool. */
  readonly removed?: string | undefined;
  readonly newBlocks?: readonly string[] | undefined;
  /** Draws smaller blocks, without their letters. */
  readonly isPlain?: boolean | undefined;
}

export function PoolFrames({ plan, failed = [], note, removed, newBlocks, isPlain }: PoolProps) {
  const text = poolTexts(useLang());
  const { box, vdevs } = plan;
  const tone = poolTone(plan, failed);
  const title = `${text('pool', { name: POOL })} ${note}`;
  const hasSingleDisk = vdevs.some(({ disks }) => disks.length === 1);
  const status = text(tone === 'healthy' ? 'status.unprotected' : `status.${tone}`);
  return (
    <>
      {note !== undefined && (
        <>
          <rect
            {...box}
            rx={10}
            fill="var(--panel)"
            stroke={`var(--${tone === 'failed' ? tone : 'metal'})`}
            stroke-width={1.5}
          />
          <Label x={box.x + 10} y={box.y + 21} anchor="start" isBold>
            {title}
          </Label>
          {(tone !== 'healthy' || hasSingleDisk) && (
            <Badge
              x={box.x + 30 + textWidth(title, true) + textWidth(status, true) / 2}
              y={box.y + 16}
              tone={tone === 'failed' ? tone : 'degraded'}
            >
              {status}
            </Badge>
          )}
        </>
      )}
      {vdevs.map(({ vdev, box: frame, disks }) => {
        const isGone = vdevName(vdev) === removed;
        const isLost = isVdevLost(vdev, failed);
        const name = disks.length > 1 && frame.width > 120 ? `vdev ${vdevName(vdev)}` : vdevName(vdev);
        return (
          <g key={vdev.id}>
            <rect
              {...frame}
              rx={7}
              fill="none"
              stroke={`var(--${isLost ? 'failed' : 'line-strong'})`}
              stroke-dasharray={isGone || isLost ? '4 5' : undefined}
            />
            <Label x={frame.x + frame.width / 2} y={frame.y + 18} colour={isLost ? 'failed' : 'ink'}>
              {disks.length === 1 ? 'vdev' : name}
            </Label>
            {disks.map((disk) => {
              const state = failed.includes(disk.name) ? 'broken' : 'present';
              return (
                <PoolDisk
                  key={disk.name}
                  disk={disk}
                  state={isGone ? 'missing' : state}
                  newBlocks={newBlocks}
                  isPlain={isPlain}
                  isPoolLost={tone === 'failed'}
                />
              );
            })}
          </g>
        );
      })}
    </>
  );
}

const SHOP_DISK = { y: 8, width: 196, height: 72 } as const;
const shopDiskLeft = (layout: Layout): number => WIDTHS[layout] / 2 - (layout === 'wide' ? 98 : 42);

export const blockNamesIn = ({ vdevs }: PoolPlan): string[] =>
  vdevs.flatMap(({ vdev }) => vdev.blocks.map(({ name }) => name)).sort();

export const lostBlocksIn = ({ vdevs }: PoolPlan, failed: readonly string[]): string[] =>
  vdevs.flatMap(({ disks }) => lostBlocks(disks, failed));

/** The centre of a block on the shop's virtual disk. */
export function shopBlockPlace(plan: PoolPlan, layout: Layout, name: string): Point {
  const names = blockNamesIn(plan);
  const offset = names.indexOf(name) - (names.length - 1) / 2;
  return { x: shopDiskLeft(layout) + SHOP_DISK.width / 2 + offset * 34, y: SHOP_DISK.y + 49 };
}

interface ShopProps extends Pick<PoolProps, 'plan' | 'failed'> {
  readonly layout: Layout;
  /** The name of the virtual disk. */
  readonly label?: string | undefined;
  /** How far the shutter has come down once the pool is lost. */
  readonly closing?: number;
}

export function ShopOnPool({ layout, plan, failed = [], label, closing = 1 }: ShopProps) {
  const lang = useLang();
  const left = shopDiskLeft(layout);
  const isDown = poolTone(plan, failed) === 'failed';
  return (
    <>
      <At x={left - 62} y={SHOP_DISK.y}>
        <path d="M36 44H62" stroke="var(--cable)" stroke-width={2.5} />
        <Shop x={0} y={0} open={isDown ? 1 - closing : 1} tone={isDown ? 'failed' : 'healthy'} />
        {layout === 'wide' && <Customers x={-84} y={52} areTurnedAway={isDown} />}
      </At>
      <Disk {...SHOP_DISK} x={left} label={label ?? poolTexts(lang)('shopDisk')} />
      {blockNamesIn(plan).map((name) => (
        <Block
          key={name}
          {...shopBlockPlace(plan, layout, name)}
          width={28}
          state={isDown ? 'lost' : 'stored'}
        >
          {name}
        </Block>
      ))}
    </>
  );
}
