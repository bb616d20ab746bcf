/** A checkbox with its label. */
import type { ComponentChildren } from 'preact';
import './fields.css';

interface Props {
  readonly label: ComponentChildren;
  readonly value: boolean;
  readonly onChange: (isOn: boolean) => void;
  readonly disabled?: boolean;
}

export function Checkbox({ label, value, onChange, disabled }: Props) {
  return (
    <label class="choice-option checkbox">
      <input
        type="checkbox"
        autocomplete="off"
        checked={value}
        disabled={disabled}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      <span>{label}</span>
    </label>
  );
}
