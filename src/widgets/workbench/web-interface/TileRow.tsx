/** Parts of a summary beside each other: a big sign, how many are in which state, or a part of a whole. */

import { MarkIcon } from './MarkIcon.tsx';
import { MarkSign } from './MarkSign.tsx';
import type { Tile, Tiles } from './panel.ts';
import { ShareBar } from './ShareBar.tsx';
import type { ClusterViewTexts } from './texts.ts';

function TileView({ text, tile }: { readonly text: ClusterViewTexts; readonly tile: Tile }) {
  const { title, mark, text: words, counts = [], share } = tile;
  return (
    <div class="cv-tile">
      <p class="cv-tile-title">{title}</p>
      {mark ? (
        <p class="cv-big" data-mark={mark} aria-hidden="true">
          <MarkIcon mark={mark} />
        </p>
      ) : null}
      {share === undefined ? null : (
        <>
          <p class="cv-share">{`${Math.round(100 * share)}%`}</p>
          <ShareBar share={share} />
        </>
      )}
      {words ? <p>{words}</p> : null}
      {counts.length > 0 ? (
        <dl class="cv-counts">
          {counts.map(({ mark: sign, label, count }) => (
            <div key={label}>
              <dt>
                <MarkSign text={text} mark={sign} word={label} />
                {label}
              </dt>
              <dd>{String(count)}</dd>
            </div>
          ))}
        </dl>
      ) : null}
    </div>
  );
}

export function TileRow({ text, part }: { readonly text: ClusterViewTexts; readonly part: Tiles }) {
  return (
    <section class="cv-block" aria-label={part.title}>
      <p class="cv-heading">{part.title}</p>
      <div class="cv-tiles">
        {part.tiles.map((tile) => (
          <TileView key={tile.title} text={text} tile={tile} />
        ))}
      </div>
    </section>
  );
}
