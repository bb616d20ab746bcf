/** A scale of nines on which the reader chooses an availability, marked with the course's four classes. */
import type { JSX } from 'preact';
import { type SlideClass, slideClasses } from '#availability/classes.ts';
import { formatHours } from '#availability/notation/duration.ts';
import { formatPercentExactly } from '#availability/notation/percent.ts';
import { fromAvailability } from '#availability/step.ts';
import { Button, useLang } from '../../../authoring.ts';
import './ruler.css';
import { availabilityAt, CLASS_SCALE, NINES_SCALE, positionOf, sliderStepOf, stepCount } from './scale.ts';
import { rulerTexts } from './texts.ts';

interface Props {
  readonly unavailability: number;
  readonly valueText: string;
  readonly onChange: (availability: number) => void;
  /**
   * Marks an earlier unavailability and the class reached, and labels each class with its downtime. Without it, the ruler counts the nines
   * and leaves the downtime for the reader to discover.
   */
  readonly comparison?: {
    readonly before: number | undefined;
    readonly reached: SlideClass | undefined;
    readonly yearHours: number;
  };
}

const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

export function Ruler(props: Props): JSX.Element {
  const { unavailability, comparison } = props;
  const text = rulerTexts(useLang());
  const scale = comparison ? CLASS_SCALE : NINES_SCALE;
  const now = positionOf(unavailability, scale);
  const earlier = comparison?.before ?? unavailability;
  const before = earlier === unavailability ? undefined : positionOf(earlier, scale);
  const [nowSide, beforeSide] = unavailability < earlier ? ['right', 'left'] : ['left', 'right'];
  const nines = Array.from({ length: scale.to - scale.from + 1 }, (_, index) => scale.from + index);
  return (
    <div
      class={comparison ? 'ruler' : 'ruler ruler-nines'}
      style={{ '--now': percent(now.share), '--before': percent((before ?? now).share) }}
    >
      <div class="ruler-tags" aria-hidden="true">
        {!comparison ? (
          nines.map((count, index) => (
            <span key={count} class="ruler-nine" style={{ left: percent(index / (nines.length - 1)) }}>
              {count} {count === scale.to && <span>{text('nines')}</span>}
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
        <input
          class="ruler-input"
          type="range"
          autocomplete="off"
          min="0"
          max={stepCount(scale)}
          value={sliderStepOf(unavailability, scale)}
          aria-label={text('ruler')}
          aria-valuetext={props.valueText}
          onInput={(event) => props.onChange(availabilityAt(event.currentTarget.valueAsNumber, scale))}
        />
        <span class="ruler-marker ruler-now" data-beyond={now.beyond} />
      </div>
      <ul
        class="plain-list ruler-classes"
        aria-label={text('flags')}
        data-steps={comparison ? undefined : 'presets'}
      >
        {slideClasses.map((row) => (
          <li key={row.id} style={{ '--at': percent(positionOf(1 - row.availability, scale).share) }}>
            <ClassLabel {...props} row={row} />
          </li>
        ))}
      </ul>
    </div>
  );
}

function ClassLabel({
  unavailability,
  comparison,
  onChange,
  row,
}: Props & { readonly row: SlideClass }): JSX.Element {
  const lang = useLang();
  const limit = fromAvailability(row.availability).unavailability;
  return (
    <Button
      class="ruler-class"
      aria-pressed={comparison ? undefined : limit === unavailability}
      aria-current={comparison && row === comparison.reached}
      onClick={() => onChange(row.availability)}
    >
      <strong>{rulerTexts(lang)(`class.${row.id}`)}</strong>{' '}
      <span>{formatPercentExactly(row.availability, lang)}</span>{' '}
      {comparison && <span class="ruler-downtime">{formatHours(limit * comparison.yearHours, lang)}</span>}
    </Button>
  );
}
