/** A labelled slider that shows its value. */
import './steps.css';
import type { Stops } from './link-fields.ts';

interface Props {
  readonly label: string;
  readonly value: number;
  /** The value with its unit. */
  readonly valueText: string;
  readonly range: Stops;
  readonly onChange: (value: number) => void;
}

export function Slider({ label, value, valueText, range, onChange }: Props) {
  const stops = 'min' in range ? undefined : range;
  const limits = 'min' in range ? range : { min: 0, max: range.length - 1 };
  const position = stops ? stops.findLastIndex((stop) => stop <= value) : value;
  return (
    <label class="slider">
      <span>{label}</span>
      <b aria-hidden="true">{valueText}</b>
      <input
        type="range"
        autocomplete="off"
        {...limits}
        value={position}
        aria-valuetext={valueText}
        onInput={({ currentTarget: { valueAsNumber } }) => onChange(stops?.[valueAsNumber] ?? valueAsNumber)}
      />
    </label>
  );
}
