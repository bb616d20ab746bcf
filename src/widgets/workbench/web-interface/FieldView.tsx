/** One field of a window, with its label. */
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import '../../ui/controls/fields.css';
import type { Field } from './panel.ts';

interface Props {
  readonly id: string;
  readonly field: Field;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function Input({ id, field, value, onChange }: Props) {
  const { isRequired = false } = field;
  const common = { id, class: 'input', required: isRequired, value };
  switch (field.kind) {
    case 'choice':
      return (
        <select {...common} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
          {field.options.map((option) => (
            <option key={option.value} value={option.value}>
              {option.label}
            </option>
          ))}
        </select>
      );
    case 'number': {
      const { minimum, maximum } = field;
      return (
        <input
          {...common}
          type="number"
          required
          min={minimum}
          max={maximum}
          onInput={({ currentTarget }) => onChange(currentTarget.value)}
        />
      );
    }
    case 'text':
    case 'secret':
      return (
        <input
          {...common}
          type={field.kind === 'secret' ? 'password' : 'text'}
          autocomplete="off"
          spellcheck={false}
          placeholder={field.placeholder}
          pattern={field.pattern}
          onInput={({ currentTarget }) => onChange(currentTarget.value)}
        />
      );
    default:
      return <output id={id}>{value}</output>;
  }
}

export function FieldView(props: Props) {
  const { id, field, value, onChange } = props;
  if (field.kind === 'switch') {
    return (
      <Checkbox label={field.label} value={value === '1'} onChange={(isOn) => onChange(isOn ? '1' : '0')} />
    );
  }
  return (
    <div class="field">
      <label class="field-label" for={id}>
        {field.label}
      </label>
      <Input {...props} />
    </div>
  );
}
