/** The fields that offer options: drop-downs, radio buttons and grids. */
import { useState } from 'preact/hooks';
import type { Option } from '#course/web-interface/form.ts';
import { splitList } from '#simulator/settings/values.ts';
import type { ControlProps } from './control-props.ts';

function optionLabel({ label, isNotSimulated }: Option, notSimulated: string): string {
  return isNotSimulated ? `${label} (${notSimulated})` : label;
}

export function Select({ field, value, onChange, attributes, notSimulated }: ControlProps<'choice'>) {
  const { options, placeholder, isRequired } = field;
  const mayBeEmpty = placeholder !== undefined && !isRequired;
  const hasEmpty = (value === '' || mayBeEmpty) && options.every((option) => option.value !== '');
  return (
    <select
      {...attributes}
      aria-required={isRequired}
      value={value}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
    >
      {hasEmpty ? <option value="">{placeholder ?? ''}</option> : null}
      {options.map((option) => (
        <option key={option.value} value={option.value} disabled={option.isNotSimulated}>
          {optionLabel(option, notSimulated)}
        </option>
      ))}
    </select>
  );
}

export function Radios({ field, value, onChange, attributes, labelId, notSimulated }: ControlProps<'radio'>) {
  const { disabled, ...group } = attributes;
  return (
    <div {...group} class="pve-options" role="radiogroup" aria-labelledby={labelId}>
      {field.options.map((option) => (
        <label key={option.value}>
          <input
            type="radio"
            name={attributes.id}
            checked={option.value === value}
            disabled={disabled || option.isNotSimulated}
            onChange={() => onChange(option.value)}
          />
          {optionLabel(option, notSimulated)}
        </label>
      ))}
    </div>
  );
}

function toggleItem(items: readonly string[], item: string, isSame = (one: string) => one === item): string {
  return (items.some(isSame) ? items.filter((one) => !isSame(one)) : [...items, item]).join(',');
}

export function MultiSelect({
  field,
  value,
  onChange,
  attributes,
  labelId,
  notSimulated,
}: ControlProps<'list'>) {
  const [isOpen, setOpen] = useState(false);
  const items = splitList(value);
  const chosen = items.map((item) => field.options.find((option) => option.value === item)?.label ?? item);
  const { 'aria-invalid': isInvalid, ...button } = attributes;
  const closeOnEscape = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !isOpen) return;
    event.stopPropagation();
    setOpen(false);
    document.getElementById(attributes.id)?.focus();
  };
  return (
    <>
      <button
        {...button}
        type="button"
        class="pve-multi"
        data-invalid={isInvalid}
        aria-labelledby={`${labelId} ${attributes.id}`}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        onKeyDown={closeOnEscape}
      >
        {chosen.join(', ') || <span>{field.placeholder}</span>}
      </button>
      {isOpen ? (
        <fieldset class="pve-options is-drop-down" aria-labelledby={labelId} onKeyDown={closeOnEscape}>
          {field.options.map((option) => (
            <label key={option.value}>
              <input
                type="checkbox"
                checked={items.includes(option.value)}
                disabled={option.isNotSimulated}
                onChange={() => onChange(toggleItem(items, option.value))}
              />
              {optionLabel(option, notSimulated)}
            </label>
          ))}
        </fieldset>
      ) : null}
    </>
  );
}

export function Grid({ field, value, onChange, attributes, labelId }: ControlProps<'grid'>) {
  const { columns, options, numberColumn } = field;
  const items = splitList(value);
  const row = (option: Option) => {
    const isSame = (item: string) =>
      item === option.value || (numberColumn !== undefined && item.startsWith(`${option.value}:`));
    const item = items.find(isSame);
    const [first = option.label, ...others] = option.cells ?? [];
    const setNumber = (typed: string) => {
      const digits = typed.replace(/\D/g, '');
      const numbered = digits === '' ? option.value : `${option.value}:${digits}`;
      onChange(
        (item === undefined ? [...items, numbered] : items.map((one) => (isSame(one) ? numbered : one))).join(
          ',',
        ),
      );
    };
    return (
      <tr key={option.value} data-selected={item !== undefined}>
        <td>
          <label>
            <input
              type="checkbox"
              checked={item !== undefined}
              disabled={option.isNotSimulated}
              onChange={() => onChange(toggleItem(items, option.value, isSame))}
            />
            {first}
          </label>
        </td>
        {others.map((cell, index) => (
          <td key={columns[index + 1]}>{cell}</td>
        ))}
        {numberColumn === undefined ? null : (
          <td>
            <input
              type="text"
              inputMode="numeric"
              aria-label={`${numberColumn}: ${first}`}
              value={item?.slice(option.value.length + 1) ?? ''}
              onInput={({ currentTarget }) => setNumber(currentTarget.value)}
            />
          </td>
        )}
      </tr>
    );
  };
  const { 'aria-invalid': isInvalid, ...group } = attributes;
  return (
    <fieldset {...group} class="pve-pick" data-invalid={isInvalid} aria-labelledby={labelId}>
      <table>
        <thead>
          <tr>
            {[...columns, ...(numberColumn === undefined ? [] : [numberColumn])].map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{options.map(row)}</tbody>
      </table>
    </fieldset>
  );
}
