/** A bar of the pool's used space, with marks at 80 and 90 % and at the reserved slop space. */

import '../../../ui/drawings/meter.css';
import { formatNumber, upToDecimals } from '#availability/notation/format-number.ts';
import type { FillView } from '#course/models/fill-level/model.ts';
import { binaryText, Legend, useLang } from '../../../authoring.ts';
import { fillTexts } from './texts.ts';

const marks = [80, 90] as const;

export function LevelBar({ view }: { readonly view: FillView }) {
  const lang = useLang();
  const text = fillTexts(lang);
  const end = formatNumber(view.endPercent, lang, upToDecimals(1));
  const share = (bytes: number) => `${(bytes * 100) / view.sizeBytes}%`;
  const size = binaryText(view.sizeBytes, lang);
  const lines = marks.map((mark) => ({ swatch: `fl-mark fl-mark-${mark}`, label: text(`mark.${mark}`) }));
  return (
    <>
      <div
        class="draw-track fl-bar"
        role="img"
        aria-label={text('bar', { capacity: view.capacity, size, end })}
      >
        <span class="fl-part fl-live" style={{ width: share(view.datasetBytes) }} />
        <span class="fl-part fl-held" style={{ width: share(view.snapshotBytes) }} />
        {marks.map((mark) => (
          <span key={mark} class={`fl-mark fl-mark-${mark}`} style={{ left: `${mark}%` }} />
        ))}
        <span class="fl-slop" style={{ left: `${view.endPercent}%` }} />
      </div>
      <Legend
        class="fl-marks"
        entries={[...lines, { swatch: 'fl-slop', label: text('mark.end', { end }) }]}
      />
    </>
  );
}
