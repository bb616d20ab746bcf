/**
 * A widget in which the reader overwrites blocks and takes, clones and sends snapshots, to see which dataset or
 * snapshot references each block.
 */
import { useRef } from 'preact/hooks';
import {
  applyToPool,
  type BlockAction,
  NEW_POOL,
  POOL_BLOCKS,
  POSITIONS,
  spaceOf,
} from '#course/models/storage/shared-blocks.ts';
import { Button, indices, Status, useActionLog, useLang, withErrorBoundary } from '../../../authoring.ts';
import { BlockFrame, Moves } from '../block-parts/parts.tsx';
import { BlockTable } from './BlockTable.tsx';
import { SNAPSHOT_PRESETS, snapshotCodec, snapshotOutcome } from './settings.ts';
import './shared-blocks.css';
import { describePool, sharedBlockTexts } from './texts.ts';

const COMMANDS = ['rollback', 'clone', 'send', 'delete'] as const;

function SnapshotBlocks() {
  const text = sharedBlockTexts(useLang());
  const { linked, actions, run, isFull } = useActionLog(snapshotCodec);
  const moves = useRef<HTMLDivElement>(null);
  const pool = actions.reduce(applyToPool, NEW_POOL);
  const space = spaceOf(pool);
  const shares = [
    ['dataset', space.byDataset],
    ['snapshot', space.bySnapshots],
    ['clone', space.byClone],
    ['free', POOL_BLOCKS - space.total],
  ] as const;
  const shared = pool.dataset.findIndex((txg, at) => txg === pool.snapshots.at(-1)?.births[at]);
  const hasReachedGoal = space.total === POOL_BLOCKS;
  const sizes = [POSITIONS.length, POSITIONS.length + 2, 2 * POSITIONS.length];
  const runInTable = (action: BlockAction) => {
    // Move the focus first, because the Destroy button disappears with its row.
    if (action[0].startsWith('destroy')) moves.current?.querySelector('button')?.focus();
    run(action);
  };
  return (
    <BlockFrame
      linked={linked}
      isFull={isFull}
      title={text('snapshots.title')}
      question={text('snapshots.question', { size: POSITIONS.length })}
      presets={SNAPSHOT_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={actions.length === 0 ? text('say.start') : describePool(text, pool)}
      guess={{
        options: Object.fromEntries(sizes.map((size) => [size, `${size}\u00a0GiB`])),
        outcome: snapshotOutcome(pool),
      }}
      more={
        <div class="blk-controls blk-secondary">
          {COMMANDS.map((name) => (
            <Button key={name} onClick={() => run([name])}>
              {text(`command.${name}`)}
            </Button>
          ))}
        </div>
      }
    >
      <div class="blk-secondary" ref={moves}>
        <Moves
          moves={[
            { label: text('command.snapshot'), run: () => run(['snapshot']) },
            { label: text('command.write'), run: () => run(['write', Math.max(0, shared)]) },
          ]}
          next={pool.snapshots.length === 0 ? 0 : 1}
        >
          <span class="share-goal">
            <Status tone={hasReachedGoal ? 'healthy' : 'unknown'}>
              {text(hasReachedGoal ? 'goal.reached' : 'goal')}
            </Status>
          </span>
        </Moves>
      </div>
      <div class="drawing share">
        <BlockTable text={text} pool={pool} run={runInTable} />
        <div class="draw-panel share-pool">
          <p>
            <b>{text('poolUse', { used: space.total, total: POOL_BLOCKS })}</b>
          </p>
          <div class="share-slots" aria-hidden="true">
            {shares
              .flatMap(([owner, count]) => indices(count).map(() => owner))
              .map((owner, at) => (
                <i key={at} data-owner={owner} />
              ))}
          </div>
          {shares.slice(0, -1).map(([owner, count]) => (
            <p key={owner} class="share-key">
              <i data-owner={owner} /> {text(`owner.${owner}`)} <b>{count}&nbsp;GiB</b>
            </p>
          ))}
        </div>
      </div>
    </BlockFrame>
  );
}

export default withErrorBoundary(SnapshotBlocks);
