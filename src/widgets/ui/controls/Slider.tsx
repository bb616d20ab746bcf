/** A labelled slider that shows its value. */
import '../explorable/explorable.css';

interface Props {
  readonly label: string;
  readonly value: number;
  /** The value with its unit. */
  readonly valueText: string;
  /** An even range, or the allowed values in ascending order. */
  readonly range: { readonly min: number; readonly max: number; readonly step?: number } | readonly number[];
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
