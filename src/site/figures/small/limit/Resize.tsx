/** What removing a vdev and adding disks do to a pool, according to the model of the pool expansion game. */
import { applyMove } from '../../../../course/models/expansion/apply.ts';
import { formatMove, LAYOUTS, type Move } from '../../../../course/models/expansion/move.ts';
import type { Pool, PoolVdev } from '../../../../course/models/expansion/pool.ts';
import { vdevName } from '../../../../simulator/zfs/planner/format.ts';
import { vdevBytes } from '../../../../simulator/zfs/planner/space.ts';
import { Status } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { disksOf, MIRROR, poolOf, TANK, TB, USED_BYTES } from '../disks/example-pool.ts';
import { PoolFrame, VdevFrame } from '../disks/PoolDrawing.tsx';
import { Caption, Picture } from '../disks/parts.tsx';
import { listOf } from '../disks/texts.ts';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps } from '../view.ts';
import { limitTexts } from './texts.ts';

const CONDITIONS = { version: '2.4', usedBytes: USED_BYTES } as const;

const SHRINKING = [
  { name: 'mirrors', pool: TANK },
  { name: 'raidz', pool: poolOf([LAYOUTS.raidz1, 'sda', 'sdb', 'sde'], [MIRROR, 'sdc', 'sdd']) },
] as const;

export function Shrink({ lang }: ViewProps) {
  const text = limitTexts(lang);
  const target = 'mirror-1';
  const states = SHRINKING.map(({ name, pool }) => {
    const result = applyMove(pool, { verb: 'remove', target }, CONDITIONS);
    const remaining = result?.ok ? result.pool.vdevs : pool.vdevs;
    const moved = pool.vdevs.flatMap((vdev) => (vdevName(vdev) === target ? vdev.blocks : []));
    const arrived = result?.ok ? moved.map((block) => block.name) : [];
    const outcome = result?.ok ? 'removed' : 'refused';
    const tone = result?.ok ? 'healthy' : 'failed';
    const values = { target, blocks: listOf(lang, arrived) };
    return {
      label: text(`${name}.label`),
      picture: (
        <Picture class="limit-pool limit-shrink">
          <PoolFrame lang={lang}>
            {pool.vdevs.map((before) => {
              const vdev = remaining.find(({ id }) => id === before.id);
              return (
                <VdevFrame
                  key={before.id}
                  vdev={vdev ?? { ...before, blocks: [] }}
                  heading={vdev ? vdevName(vdev) : text('gone')}
                  tone={vdev ? undefined : 'unknown'}
                  diskTone={() => (vdev ? undefined : 'unknown')}
                  rowsPerTerabyte={2}
                  arrived={arrived}
                />
              );
            })}
          </PoolFrame>
          <div class="limit-move" data-tone={tone} />
          <Status tone={tone}>{text(`${outcome}.note`, values)}</Status>
        </Picture>
      ),
      caption: (
        <Caption result={text(`${outcome}.result`, values)}>{text(`${outcome}.detail`, values)}</Caption>
      ),
    };
  });
  return <SmallFigure id="limit-shrink" title={text('shrink.title')} states={states} />;
}

interface Growth {
  readonly name: 'before' | 'add' | 'attach' | 'replace';
  /** The size of the new disks sde and sdf. */
  readonly terabytes: number;
  readonly moves: readonly Move[];
}

const NEW_DISKS = ['sde', 'sdf'];
const GROWTHS: readonly Growth[] = [
  { name: 'before', terabytes: 2, moves: [] },
  { name: 'add', terabytes: 2, moves: [{ verb: 'add', type: 'mirror', disks: NEW_DISKS, isForced: false }] },
  { name: 'attach', terabytes: 2, moves: [{ verb: 'attach', target: 'sdd', disk: 'sde' }] },
  {
    name: 'replace',
    terabytes: 4,
    moves: [
      { verb: 'replace', target: 'sdc', disk: 'sde' },
      { verb: 'replace', target: 'sdd', disk: 'sdf' },
    ],
  },
];

function afterMove(pool: Pool, move: Move): Pool {
  const result = applyMove(pool, move, CONDITIONS);
  if (!result?.ok) throw new Error(`The example pool refuses "${formatMove(move)}".`);
  return result.pool;
}

const terabytesOf = (vdevs: readonly PoolVdev[]): number =>
  Math.round(vdevs.reduce((sum, vdev) => sum + vdevBytes(vdev), 0) / TB);

export function Grow({ lang }: ViewProps) {
  const text = limitTexts(lang);
  const grown = GROWTHS.map(({ name, terabytes, moves }) => ({
    name,
    vdevs: moves.reduce(afterMove, { ...TANK, free: disksOf(NEW_DISKS, terabytes) }).vdevs,
  }));
  const before = terabytesOf(TANK.vdevs);
  const largest = Math.max(...grown.map(({ vdevs }) => terabytesOf(vdevs)));
  const states = grown.map(({ name, vdevs }) => {
    const size = terabytesOf(vdevs);
    return {
      label: text(`${name}.label`),
      picture: (
        <Picture class="limit-pool limit-grow">
          <PoolFrame lang={lang}>
            {vdevs.map((vdev) => (
              <VdevFrame
                key={vdev.id}
                vdev={vdev}
                heading={vdevName(vdev)}
                hasSizes
                rowsPerTerabyte={1}
                diskTone={(disk) => (NEW_DISKS.includes(disk.name) ? 'healthy' : undefined)}
              />
            ))}
          </PoolFrame>
          <div class="limit-capacity" style={{ '--terabytes': largest }}>
            <b style={{ gridColumn: `span ${before}` }}>{text('capacity', { size: before })}</b>
            {size > before && (
              <b data-tone="healthy" style={{ gridColumn: `span ${size - before}` }}>
                {text('gain', { size: size - before })}
              </b>
            )}
          </div>
        </Picture>
      ),
      caption: (
        <Caption
          result={text(name === 'before' ? 'size.before' : size > before ? 'size.grown' : 'size.same', {
            size,
          })}
        >
          {text(`${name}.detail`)}
        </Caption>
      ),
    };
  });
  return <SmallFigure id="limit-grow" title={text('grow.title')} states={states} />;
}
