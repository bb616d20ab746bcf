/** A row of radio buttons with a legend. */
import { labelled, type OptionProps } from './options.ts';

interface Props<Value extends string | number> extends OptionProps<Value> {
  readonly legend: string;
}

export function Choice<Value extends string | number>({
  id,
  legend,
  options,
  value,
  onChange,
}: Props<Value>) {
  return (
    <fieldset class="choice">
      <legend class="field-label">{legend}</legend>
      <div class="choice-options">
        {labelled(options).map((option) => (
          <label key={option.value} class="choice-option">
            <input
              type="radio"
              name={id}
              value={option.value}
              checked={option.value === value}
              onChange={() => onChange(option.value)}
            />
            <span>{option.label}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
