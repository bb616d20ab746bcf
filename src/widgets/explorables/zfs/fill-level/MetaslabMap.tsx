/**
 * A map of the vdev's metaslabs, showing each one's fill level, its space held by a snapshot and its allocation
 * strategy.
 */

import type { FillView } from '#course/models/fill-level/model.ts';
import { binaryText, type Lang, Legend, useLang } from '../../../authoring.ts';
import { fillTexts } from './texts.ts';

/** The map's text alternative. */
function mapSentence(lang: Lang, { metaslabs, metaslabBytes, bySize }: FillView): string {
  const text = fillTexts(lang);
  const used = metaslabs.map(({ live, held }) => live + held);
  const count = (isIn: (share: number) => boolean) => used.filter(isIn).length;
  const holding = metaslabs.filter(({ held }) => held > 0).length;
  return text('map', {
    count: metaslabs.length,
    size: binaryText(metaslabBytes, lang),
    empty: count((share) => share === 0),
    half: count((share) => share > 0 && share <= 0.5),
    more: count((share) => share > 0.5 && share < 1),
    full: count((share) => share >= 1),
    bySize,
    held: holding > 0 ? text('mapHeld', { count: holding }) : '',
  });
}

interface Props {
  readonly view: FillView;
  readonly chosen: number;
}

export function MetaslabMap({ view, chosen }: Props) {
  const lang = useLang();
  const text = fillTexts(lang);
  const { metaslabs, metaslabBytes } = view;
  return (
    <div>
      <p class="widget-subtitle fl-title">
        {text('mapTitle', { count: metaslabs.length, size: binaryText(metaslabBytes, lang) })}
      </p>
      <div class="fl-map" role="img" aria-label={mapSentence(lang, view)}>
        {metaslabs.map(({ live, held, isBySize }, at) => (
          <span
            // The index is a stable key, because metaslabs do not move.
            key={at}
            class={`fl-cell ${isBySize ? 'fl-by-size' : ''} ${at === chosen ? 'fl-chosen' : ''}`}
            style={{ '--live': live, '--held': held }}
          />
        ))}
      </div>
      <Legend
        class="fl-legend"
        entries={(['live', 'held', 'bySize'] as const).map((kind) => ({
          swatch: `fl-cell fl-sample-${kind}`,
          label: text(`legend.${kind}`),
        }))}
      />
    </div>
  );
}
