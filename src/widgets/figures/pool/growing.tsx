/** The colleague's single disk: attached to a mirror, forced into the pool alone, or added with a second one. */
import { Copy, Link, Plus, TriangleAlert } from 'lucide-preact';
import { formatMove, type Move } from '#course/models/expand-pool/move.ts';
import type { Pool } from '#course/models/expand-pool/pool.ts';
import { blockName, dataSectorsOf } from '#course/models/pool-setup/blocks.ts';
import { vdevBytes } from '#simulator/zfs/planner/space.ts';
import {
  Badge,
  Block,
  between,
  Disk,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  Label,
  momentAt,
  nextOf,
  textsOfFigure,
  timeOf,
  WIDTHS,
} from '../authoring.ts';
import {
  BELOW_SHOP,
  blockNamesIn,
  LABEL_ROOM,
  lostBlocksIn,
  POOL_HEIGHT,
  PoolFrames,
  planPool,
  poolTone,
  ShopOnPool,
  sectorPlace,
  shopBlockPlace,
} from './ExamplePoolDrawing.tsx';
import { disksOf, TANK, TB, tryMove } from './example-pool.ts';
import { breakHandle, listText } from './failures.tsx';
import { poolTexts } from './texts.ts';

const SPARE = 'sde';
const SECOND = 'sdf';
const BENCH_Y = BELOW_SHOP + POOL_HEIGHT + 14;
const WRITING_S = 1.8;

const OPTIONS = {
  add: [{ verb: 'add', type: 'stripe', disks: [SPARE], isForced: false }],
  force: [{ verb: 'add', type: 'stripe', disks: [SPARE], isForced: true }],
  pair: [{ verb: 'add', type: 'mirror', disks: [SPARE, SECOND], isForced: false }],
  attach: [{ verb: 'attach', target: 'sdd', disk: SPARE }],
  // Only a slide shows this option, which takes two disks of twice the size.
  replace: [
    { verb: 'replace', target: 'sdc', disk: SPARE },
    { verb: 'replace', target: 'sdd', disk: SECOND },
  ],
} as const satisfies Record<string, readonly Move[]>;
type ExpansionOption = keyof typeof OPTIONS;

const isOption = (name: string): name is ExpansionOption => Object.hasOwn(OPTIONS, name);
const ICONS = { add: Plus, attach: Link, force: TriangleAlert, pair: Copy } as const;
const NEXT_BLOCK = blockName(TANK.vdevs.flatMap(({ blocks }) => blocks).length);

/** The pool after the commands of an option, or undefined if ZFS refuses one. */
function poolAfter(option: ExpansionOption): Pool | undefined {
  let pool: Pool = { ...TANK, free: disksOf([SPARE, SECOND], option === 'replace' ? 4 : 2) };
  for (const move of OPTIONS[option]) {
    const result = tryMove(pool, move);
    if (!result.ok) return undefined;
    pool = result.pool;
  }
  // The shop's next block goes to a new vdev, because that is the emptiest.
  const vdevs = pool.vdevs.map((vdev) =>
    vdev.blocks.length > 0
      ? vdev
      : { ...vdev, blocks: [{ name: NEXT_BLOCK, dataSectors: dataSectorsOf(vdev) }] },
  );
  return { ...pool, vdevs };
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time, actions } = input;
  const text = poolTexts(lang);
  const option = actions.map(({ name }) => name).findLast(isOption);
  const grown = option && poolAfter(option);
  const { vdevs } = grown ?? TANK;
  const plan = planPool(vdevs, layout, BELOW_SHOP);
  const [grownAt, failedAt] = [option ? timeOf(input, option) : 0, timeOf(input, SPARE)];
  const failed = time >= failedAt ? [SPARE] : [];
  const written = grown ? eased(time, grownAt, WRITING_S) : 1;
  const newDisks = plan.vdevs
    .flatMap(({ disks }) => disks)
    .filter(({ name }) => name === SPARE || name === SECOND);
  const isWriting = written < 1 && blockNamesIn(plan).includes(NEXT_BLOCK);
  const values = {
    size: Math.round(vdevs.reduce((sum, vdev) => sum + vdevBytes(vdev), 0) / TB),
    lost: listText(lostBlocksIn(plan, failed), lang),
  };
  const afterFailure = poolTone(plan, failed) === 'failed' ? 'lost' : 'survived';
  const phase = failed.length > 0 ? afterFailure : (option ?? 'before');

  const middle = WIDTHS[layout] / 2;
  const pitch = layout === 'wide' ? 130 : 106;
  const offered = option ? (['force', 'pair'] as const) : (['add', 'attach'] as const);
  const choices = offered.map(
    (action, at): Handle => ({
      id: `choice-${at}`,
      action,
      x: middle + at * pitch,
      y: BENCH_Y + 20,
      icon: ICONS[action],
      label: text(`choice.${action}`),
      name: text(`choice.${action}`).replace('\n', ' '),
    }),
  );
  const breakable = written < 1 || failed.length > 0 ? [] : newDisks.filter(({ name }) => name === SPARE);
  return {
    picture: (
      <>
        <ShopOnPool layout={layout} plan={plan} failed={failed} closing={eased(time, failedAt, 0.6)} />
        <PoolFrames
          plan={
            isWriting
              ? planPool(
                  vdevs.map((vdev) => ({
                    ...vdev,
                    blocks: vdev.blocks.filter(({ name }) => name !== NEXT_BLOCK),
                  })),
                  layout,
                  BELOW_SHOP,
                )
              : plan
          }
          failed={failed}
          note={text('size', values)}
          newBlocks={[NEXT_BLOCK]}
        />
        {isWriting &&
          newDisks.map((disk) => (
            <Block
              key={disk.name}
              {...between(shopBlockPlace(plan, layout, NEXT_BLOCK), sectorPlace(disk, 0), written)}
              width={28}
              state="new"
            >
              {NEXT_BLOCK}
            </Block>
          ))}
        {option && grown ? (
          <Label x={middle} y={BENCH_Y + LABEL_ROOM + 8} colour="muted">
            {OPTIONS[option].map(formatMove).join('\n')}
          </Label>
        ) : (
          <>
            <Disk x={middle - pitch - 28} y={BENCH_Y} width={56} height={50} label={SPARE} />
            <Badge x={middle - pitch} y={BENCH_Y + 60} tone={option ? 'failed' : 'unknown'}>
              {text(option ? 'refused' : 'spare')}
            </Badge>
          </>
        )}
      </>
    ),
    result: text(`grow.${phase}.result`, values),
    detail: text(`grow.${phase}.detail`, values),
    handles: grown ? breakable.map((disk) => breakHandle(disk, lang)) : choices,
    nextStop: nextOf(time, [grown ? grownAt + WRITING_S : 0, failedAt + 0.6]),
  };
}

const PAIRED = momentAt(2, { pair: 0 });
const ATTACHED = momentAt(2, { attach: 0 });

export const GROWING: Figure = {
  texts: textsOfFigure(poolTexts, 'grow'),
  heights: { wide: 384, narrow: 384 },
  frame,
  stills: [ATTACHED, momentAt(2, { force: 0 }), momentAt(4, { force: 0, [SPARE]: 2 }), PAIRED],
  states: [momentAt(0), PAIRED, ATTACHED, momentAt(2, { replace: 0 })],
};
