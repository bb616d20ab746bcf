/** A row of buttons of which exactly one is pressed. */
import type { ComponentChildren } from 'preact';

interface Props<T extends string> {
  readonly class: string;
  readonly label: string;
  readonly options: readonly T[];
  readonly value: T;
  readonly labelOf: (option: T) => string;
  readonly onChange: (option: T) => void;
  /** Extra controls after the buttons, such as the options of the selected view. */
  readonly children?: ComponentChildren;
}

export function Switcher<T extends string>(props: Props<T>) {
  const { label, options, value, labelOf, onChange } = props;
  return (
    <fieldset class={`wb-switcher ${props.class}`} aria-label={label}>
      {options.map((option) => (
        <button key={option} type="button" aria-pressed={option === value} onClick={() => onChange(option)}>
          {labelOf(option)}
        </button>
      ))}
      {props.children}
    </fieldset>
  );
}
