/**
 * A scale of nines, marked with the course's four availability classes. It shows a result, or lets the reader choose
 * an availability.
 */
import type { JSX } from 'preact';
import { type SlideClass, slideClasses, slideClassOf } from '../../../../availability/classes.ts';
import { downtimeIn, type YearLength } from '../../../../availability/downtime.ts';
import { formatHours } from '../../../../availability/notation/duration.ts';
import { formatPercentExactly } from '../../../../availability/notation/percent.ts';
import { fromAvailability } from '../../../../availability/step.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import './ruler.css';
import { availabilityAt, positionOf, RESULT_ENDS, rulerSteps, SLIDER_ENDS, sliderStepOf } from './scale.ts';
import { rulerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly unavailability: number;
  /** The unavailability to compare with. */
  readonly before?: number | undefined;
  readonly year?: YearLength;
  /**
   * Turns the marker into a slider and the class labels into buttons. The labels then omit their downtime, so that
   * the reader discovers it.
   */
  readonly slider?: { readonly valueText: string; readonly onChange: (availability: number) => void };
}

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

export function Ruler(props: Props): JSX.Element {
  const { lang, unavailability, slider } = props;
  const text = rulerTexts(lang);
  const ends = slider ? SLIDER_ENDS : RESULT_ENDS;
  const now = positionOf(unavailability, ends);
  const before =
    props.before === undefined || props.before === unavailability
      ? undefined
      : positionOf(props.before, ends);
  const [nowSide, beforeSide] = unavailability < (props.before ?? 0) ? ['right', 'left'] : ['left', 'right'];
  const nines = Array.from({ length: ends.to - ends.from + 1 }, (_, index) => ends.from + index);
  return (
    <div
      class={slider ? 'ruler ruler-adjustable' : 'ruler'}
      style={{ '--now': percent(now.share), '--before': percent((before ?? now).share) }}
    >
      <div class="ruler-tags" aria-hidden="true">
        {slider ? (
          nines.map((count, index) => (
            <span key={count} class="ruler-nine" style={{ left: percent(index / (nines.length - 1)) }}>
              {count} {count === ends.to && <span>{text('nines')}</span>}
            </span>
          ))
        ) : (
          <span class="ruler-tag ruler-now" data-side={before && nowSide}>
            {text('now')}
          </span>
        )}
        {before && (
          <span class="ruler-tag ruler-before" data-side={beforeSide}>
            {text('before')}
          </span>
        )}
      </div>
      <div class="ruler-track">
        {before && <span class="ruler-marker ruler-before" data-beyond={before.beyond} />}
        {slider && (
          <input
            class="ruler-input"
            type="range"
            autocomplete="off"
            min="0"
            max={rulerSteps}
            value={sliderStepOf(unavailability)}
            aria-label={text('ruler')}
            aria-valuetext={slider.valueText}
            onInput={(event) => slider.onChange(availabilityAt(event.currentTarget.valueAsNumber))}
          />
        )}
        <span class="ruler-marker ruler-now" data-beyond={now.beyond} />
      </div>
      <ul class="ruler-classes" aria-label={text('flags')} data-steps={slider && 'presets'}>
        {slideClasses.map((row) => (
          <li key={row.id} style={{ '--at': percent(positionOf(1 - row.availability, ends).share) }}>
            <ClassLabel {...props} row={row} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function ClassLabel({
  lang,
  unavailability,
  year,
  slider,
  row,
}: Props & { readonly row: SlideClass }): JSX.Element {
  const limit = fromAvailability(row.availability).unavailability;
  const label = (
    <>
      <strong>{rulerTexts(lang)(`class.${row.id}`)}</strong>{' '}
      <span>{formatPercentExactly(row.availability, lang)}</span>
    </>
  );
  return slider ? (
    <Button
      class="ruler-class"
      aria-pressed={limit === unavailability}
      onClick={() => slider.onChange(row.availability)}
    >
      {label}
    </Button>
  ) : (
    <div class="ruler-class" aria-current={row === slideClassOf(unavailability)}>
      {label}{' '}
      <span class="ruler-downtime">{formatHours(downtimeIn('year', limit, year).downtimeHours, lang)}</span>
    </div>
  );
}
