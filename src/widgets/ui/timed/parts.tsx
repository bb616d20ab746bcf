/** The checkbox of the explorables with a time axis. */

import './timed.css';

interface CheckProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

export function Checkbox({ label, isOn, onChange }: CheckProps) {
  return (
    <label class="timed-check">
      <input
        type="checkbox"
        autocomplete="off"
        checked={isOn}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      {label}
    </label>
  );
}
