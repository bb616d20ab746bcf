/** Draws the pool as a row of blocks. The shop's disk points to them from above, and a snapshot from below. */
import { Camera } from 'lucide-preact';
import { type BlockPool, spaceOf } from '../../../../course/models/storage/shared-blocks.ts';
import { Block, type BlockKind, type Link, Links, Picture } from '../disks/parts.tsx';
import type { ViewProps } from '../view.ts';
import { blockNames } from './block-names.ts';
import { snapshotTexts } from './texts.ts';

/** The row has the pool's label in its first column, and then one column for each place. */
const PLACES = 4;
const centreOf = (place: number): number => ((place + 1.5) * 100) / (PLACES + 1);
/** Where a pointer leaves its owner. The pointers keep the order of their places, so that they do not cross. */
const originOf = (place: number): number => 50 + (centreOf(place) - 50) * 0.4;

interface Props extends ViewProps {
  /** The pool before any change. Its blocks take the first places. */
  readonly start: BlockPool;
  readonly pool: BlockPool;
}

export function Pointers({ lang, start, pool }: Props) {
  const text = snapshotTexts(lang);
  const original = blockNames(start.dataset);
  const current = blockNames(pool.dataset);
  const held = pool.snapshots.flatMap(({ births }) => blockNames(births));
  const places = [...new Set([...original, ...current])];
  const kindOf = (name = ''): BlockKind => {
    if (current.includes(name)) return original.includes(name) ? 'data' : 'new';
    return held.includes(name) ? 'old' : 'free';
  };
  const fromDisk = current.map((name): Link => {
    const place = places.indexOf(name);
    return {
      top: originOf(place),
      bottom: centreOf(place),
      direction: 'down',
      isNew: kindOf(name) === 'new',
    };
  });
  const fromSnapshot = held.map((name): Link => {
    const place = places.indexOf(name);
    return { top: centreOf(place), bottom: originOf(place), direction: 'up' };
  });
  return (
    <Picture class="snapshot-pointers">
      <div class="disks-box snapshot-owner">
        <b>{text('disk')}</b>
      </div>
      <Links links={fromDisk} />
      <div class="snapshot-row">
        <b>{text('pool')}</b>
        {Array.from({ length: PLACES }, (_, at) => places[at]).map((name, at) => (
          <Block key={at} kind={kindOf(name)}>
            {kindOf(name) === 'free' ? text('free') : <span class="snapshot-name">{name}</span>}
          </Block>
        ))}
      </div>
      {held.length > 0 && (
        <>
          <Links links={fromSnapshot} />
          <div class="disks-box snapshot-owner">
            <b>
              <Camera /> {text('snapshot')}
            </b>
            {text.plural('extra', spaceOf(pool).bySnapshots)}
          </div>
        </>
      )}
    </Picture>
  );
}
