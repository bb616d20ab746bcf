/** The fuller a pool is, the smaller are its gaps, until a large write has to be split. */
import { allocateBlocks } from '../../../../course/models/fill-level/metaslab-store.ts';
import { FillRun } from '../../../../course/models/fill-level/workload.ts';
import { bestFit } from '../../../../simulator/zfs/space/metaslab-search.ts';
import type { Ranges } from '../../../../simulator/zfs/space/ranges.ts';
import { Block, Caption, type Link, Links, NoteLine, Picture } from '../disks/parts.tsx';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps } from '../view.ts';
import { limitTexts } from './texts.ts';

const BLOCK_BYTES = 128 * 1024;
/** The pool is tiny, so that single gaps are wide enough to see. */
const POOL_BYTES = 16_384 * BLOCK_BYTES;
const WRITE_BYTES = POOL_BYTES / 32;

const run = new FillRun(
  { metaslabs: 1, metaslabBytes: POOL_BYTES, usableBytes: POOL_BYTES, sizeBytes: POOL_BYTES },
  { kind: 'small', seed: 5, search: 'zfs' },
);

/** Returns the gaps at a fill level, and where the write goes: into one gap if any is large enough. */
function writeAt(level: number): { readonly gaps: Ranges; readonly pieces: Ranges } {
  const { store } = run.at(level);
  const gaps = store.metaslabs.flatMap(({ free }) => free);
  const gap = bestFit(gaps, WRITE_BYTES);
  if (gap) return { gaps, pieces: [{ from: gap.from, to: gap.from + WRITE_BYTES }] };
  return { gaps, pieces: allocateBlocks(store, WRITE_BYTES / BLOCK_BYTES, BLOCK_BYTES, 'zfs').extents };
}

const percentOf = (bytes: number): number => Math.round((bytes * 10_000) / POOL_BYTES) / 100;

const spans = (ranges: Ranges, kind: 'free' | 'write') =>
  ranges.map(({ from, to }) => (
    <span
      key={`${kind}-${from}`}
      data-kind={kind}
      style={{ insetInlineStart: `${percentOf(from)}%`, inlineSize: `${percentOf(to - from)}%` }}
    />
  ));

export function Fill({ lang }: ViewProps) {
  const text = limitTexts(lang);
  const states = ([50, 80, 95] as const).map((level) => {
    const { gaps, pieces } = writeAt(level);
    const links = pieces.map(
      ({ from, to }): Link => ({
        top: 50,
        bottom: percentOf((from + to) / 2),
        direction: 'down',
        isNew: true,
      }),
    );
    return {
      label: text('level', { level }),
      picture: (
        <Picture class="limit-fill">
          <Block>{text('write')}</Block>
          <Links links={links} />
          <div class="limit-strip">
            {spans(gaps, 'free')}
            {spans(pieces, 'write')}
          </div>
          <div class="limit-legend">
            <span data-kind="used">{text('used')}</span>
            <span data-kind="free">{text('free')}</span>
            <NoteLine
              note={{
                tone: pieces.length > 1 ? 'degraded' : 'healthy',
                text: text.plural('pieces', pieces.length),
              }}
            />
          </div>
        </Picture>
      ),
      caption: (
        <Caption result={text.plural('fits', pieces.length)}>{text(`fill.${level}`, { level })}</Caption>
      ),
    };
  });
  return <SmallFigure id="limit-fill" title={text('fill.title')} states={states} />;
}
