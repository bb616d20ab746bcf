/** The pool's usable capacity and fault tolerance, and a bar with the fill level thresholds. */

import '../../../ui/drawings/meter.css';
import { effectiveBytes } from '../../../../course/models/pool-design/capacity.ts';
import type { BuilderResult } from '../../../../course/models/pool-design/model.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Figures } from '../../../ui/readouts/Figures.tsx';
import { Legend } from '../../../ui/readouts/Legend.tsx';
import { binaryText } from '../../../ui/text/byte-text.ts';
import { failuresText, sizeInBothUnits } from './labels.ts';
import { builderTexts } from './texts.ts';

/** Fill levels at which to plan an expansion and to act. They are operational rules, not limits of ZFS. */
const marks = [
  { name: 'plan', share: 0.8, tone: 'degraded' },
  { name: 'act', share: 0.9, tone: 'failed' },
] as const;

interface Props {
  readonly lang: Lang;
  readonly view: BuilderResult;
}

export function Headline({ lang, view }: Props) {
  const text = builderTexts(lang);
  return (
    <Figures
      class="vb-figures"
      figures={[
        [text('usable'), sizeInBothUnits(lang, effectiveBytes(view.capacity))],
        [text('survives'), failuresText(lang, view.survival)],
      ]}
    />
  );
}

export function FillMarks({ lang, view }: Props) {
  const text = builderTexts(lang);
  const bytes = effectiveBytes(view.capacity);
  const listed = view.capacity.space.usableBytes;
  const sizes = marks.map(({ share }) => binaryText(bytes * share, lang));
  return (
    <>
      <p class="widget-note vb-listed">
        {bytes === listed ? text('listedSame') : text('listed', { size: binaryText(listed, lang) })}
      </p>
      <div
        class="draw-track vb-bar widget-later"
        data-tone="healthy"
        role="img"
        aria-label={text('bar', { plan: sizes[0] ?? '', act: sizes[1] ?? '' })}
      >
        {marks.map(({ name, tone }) => (
          <span key={name} data-tone={tone} />
        ))}
      </div>
      <Legend
        class="widget-later"
        entries={marks.map(({ name, tone }, at) => ({
          swatch: 'sign',
          tone,
          label: text(name, { size: sizes[at] ?? '' }),
        }))}
      />
    </>
  );
}
