/** Draws the shop's disk on two nodes, with the blocks that travel from the first to the second. */
import { Camera } from 'lucide-preact';
import { POOL } from '../../../../course/models/expansion/levels.ts';
import type { Births, BlockPool, Snapshot } from '../../../../course/models/storage/shared-blocks.ts';
import { NodeBox } from '../../../../widgets/ui/drawings/Node.tsx';
import { Block, type BlockKind, NoteLine, Picture } from '../disks/parts.tsx';
import { diskTexts } from '../disks/texts.ts';
import type { ViewProps } from '../view.ts';
import { isRewritten, versionName } from './block-names.ts';
import { snapshotTexts } from './texts.ts';

interface Props extends ViewProps {
  readonly pool: BlockPool;
  readonly sent: Births;
}

export function Transfer({ lang, pool, sent }: Props) {
  const text = snapshotTexts(lang);
  const kindOf = (birth: number, at: number): BlockKind => {
    if (birth !== pool.dataset[at]) return 'old';
    return isRewritten(birth) ? 'new' : 'data';
  };
  const block = (birth: number, at: number) => (
    <Block key={birth} kind={kindOf(birth, at)}>
      {versionName(at, birth)}
    </Block>
  );
  /** The versions of a block that a pool holds: a snapshot keeps the old one beside the new one. */
  const versionsOf = (birth: number, at: number, snapshots: readonly Snapshot[]) => [
    ...new Set([...snapshots.map(({ births }) => births[at] ?? birth), birth]),
  ];
  const node = (name: string, births: Births, snapshots: readonly Snapshot[], leaving: Births = []) => (
    <NodeBox head={<b>{name}</b>}>
      <span class="snapshot-pool">{diskTexts(lang)('pool', { name: POOL })}</span>
      {births.map((birth, at) => (
        <div key={at} class="snapshot-lane">
          {versionsOf(birth, at, snapshots).map((version) => block(version, at))}
          {Boolean(leaving[at]) && <span class="snapshot-arrow">{block(birth, at)}</span>}
        </div>
      ))}
      <div class="snapshot-list">
        {snapshots.map(({ number }) => (
          <span key={number}>
            <Camera /> {text('numbered', { number })}
          </span>
        ))}
      </div>
    </NodeBox>
  );
  const received = pool.replica?.births ?? [];
  const isCurrent = pool.dataset.every((birth, at) => birth === received[at]);
  return (
    <Picture class="snapshot-transfer">
      {node('PMX1', pool.dataset, pool.snapshots, sent)}
      {node(
        'PMX2',
        received,
        pool.snapshots.filter(({ isSent }) => isSent),
      )}
      <NoteLine
        note={{ tone: isCurrent ? 'healthy' : 'degraded', text: text(isCurrent ? 'current' : 'outdated') }}
      />
    </Picture>
  );
}
