/** Two stills: the same mirror is removed from a pool of mirrors, and from a pool with a RAIDZ. */
import { LAYOUTS } from '#course/models/expand-pool/move.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { Badge, type Figure, type Frame, type FrameInput, momentAt, ToneSign, WIDTHS } from '../authoring.ts';
import { POOL_HEIGHT, PoolFrames, planPool } from './ExamplePoolDrawing.tsx';
import { MIRROR, poolOf, TANK, tryMove } from './example-pool.ts';
import { poolTexts } from './texts.ts';

const TARGET = 'mirror-1';
const WITH_RAIDZ = poolOf([LAYOUTS.raidz1, 'sda', 'sdb', 'sde'], [MIRROR, 'sdc', 'sdd']);

function frame({ lang, layout, actions }: FrameInput): Frame {
  const text = poolTexts(lang);
  const pool = actions.length > 0 ? WITH_RAIDZ : TANK;
  const result = tryMove(pool, { verb: 'remove', target: TARGET });
  const remaining = result.ok ? result.pool.vdevs : pool.vdevs;
  const vdevs = pool.vdevs.map(
    (vdev) => remaining.find(({ id }) => id === vdev.id) ?? { ...vdev, blocks: [] },
  );
  const leaving = pool.vdevs.find((vdev) => vdevName(vdev) === TARGET)?.blocks ?? [];
  const moved = result.ok ? leaving.map(({ name }) => name) : [];
  const outcome = result.ok ? 'removed' : 'refused';
  const values = { target: TARGET };
  const plan = planPool(vdevs, layout, 4);
  const [to = 0, from = 0] = plan.vdevs.map(({ box }) => box.x + box.width / 2);
  return {
    picture: (
      <>
        <PoolFrames plan={plan} note="" removed={result.ok ? TARGET : undefined} newBlocks={moved} isPlain />
        <path
          d={`M${from} 170Q${(from + to) / 2} 250 ${to} 170m-1 9l1-9l9 1`}
          fill="none"
          stroke={result.ok ? 'var(--data-sector)' : 'var(--failed)'}
          stroke-width={2.5}
          stroke-dasharray={result.ok ? undefined : '3 6'}
        />
        {!result.ok && <ToneSign x={(from + to) / 2} y={210} scale={1.8} tone="failed" />}
        <Badge x={WIDTHS[layout] / 2} y={POOL_HEIGHT + 46} tone={result.ok ? 'healthy' : 'failed'}>
          {text(`shrink.${outcome}.note`, values)}
        </Badge>
      </>
    ),
    result: text(`shrink.${outcome}.result`, values),
    detail: text(`shrink.${outcome}.detail`, values),
  };
}

export const SHRINKING: Figure = {
  texts: (lang) => ({
    title: poolTexts(lang)('shrink.title'),
    description: poolTexts(lang)('shrink.description'),
  }),
  heights: { wide: 254, narrow: 254 },
  frame,
  stills: [momentAt(0), momentAt(0, { raidz: 0 })],
};
