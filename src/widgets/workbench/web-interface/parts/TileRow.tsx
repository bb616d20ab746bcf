/** A row of summary tiles, each with a large status icon, counts by state, or a gauge. */
import { MarkIcon } from '../MarkIcon.tsx';
import type { Tile, Tiles } from '../panel.ts';
import { Gauge } from './ShareBar.tsx';

function TileView({ tile: { title, mark, text, counts = [], share } }: { readonly tile: Tile }) {
  return (
    <div class="pve-tile">
      <p class="pve-tile-title">{title}</p>
      {mark ? <MarkIcon mark={mark} isNamed={!text} /> : null}
      {share === undefined ? null : <Gauge share={share} />}
      {text ? <p>{text}</p> : null}
      {counts.length > 0 ? (
        <dl>
          {counts.map(({ mark: sign, label, count }) => (
            <div key={label}>
              <dt>
                <MarkIcon mark={sign} />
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

export function TileRow({ part }: { readonly part: Tiles }) {
  return (
    <div class="pve-part is-tiles">
      <p class="pve-heading">{part.title}</p>
      <div class="pve-tiles">
        {part.tiles.map((tile) => (
          <TileView key={tile.title} tile={tile} />
        ))}
      </div>
    </div>
  );
}
