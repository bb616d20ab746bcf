/** One field of a dialog, with its label and its hint or validation error. */
import { CircleAlert, Trash2 } from 'lucide-preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { controlOf } from '#course/web-interface/browser.ts';
import type { Field } from '#course/web-interface/form.ts';
import { useControls } from '../controls.ts';
import { Icon } from '../Icon.tsx';
import { Grid, MultiSelect, Radios, Select } from './Choices.tsx';
import type { ControlProps } from './control-props.ts';

interface Props {
  readonly field: Field;
  readonly value: string;
  readonly problem: string | undefined;
}

/** Read-only values (`fact` fields) longer than this are shown in a scrolling text area. */
const FACT_LENGTH_MAX = 120;

function TextControl({
  field,
  value,
  onChange,
  attributes,
}: ControlProps<'text' | 'secret' | 'lines' | 'number'>) {
  const inputProps = {
    ...attributes,
    value,
    placeholder: field.placeholder,
    autocomplete: 'off',
    autocapitalize: 'off' as const,
    spellcheck: false,
    'aria-required': field.isRequired,
    onInput: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      onChange(currentTarget.value),
  };
  if (field.kind === 'lines') return <textarea {...inputProps} rows={3} />;
  if (field.kind === 'secret') return <input {...inputProps} type="password" />;
  if (field.kind !== 'text' || !field.suggestions)
    return <input {...inputProps} type="text" inputMode={field.kind === 'number' ? 'decimal' : undefined} />;
  const list = `${attributes.id}-suggestions`;
  return (
    <>
      <input {...inputProps} type="text" list={list} />
      <datalist id={list}>
        {field.suggestions.map((option) => (
          <option key={option.value} value={option.value} label={option.label} />
        ))}
      </datalist>
    </>
  );
}

function Control({ field, ...props }: ControlProps) {
  const { value, onChange, attributes } = props;
  switch (field.kind) {
    case 'choice':
      return <Select {...props} field={{ ...field, kind: 'choice' }} />;
    case 'radio':
      return <Radios {...props} field={{ ...field, kind: 'radio' }} />;
    case 'list':
      return <MultiSelect {...props} field={field} />;
    case 'grid':
      return <Grid {...props} field={field} />;
    case 'switch':
      return (
        <input
          {...attributes}
          type="checkbox"
          checked={value === '1'}
          onChange={() => onChange(value === '1' ? '0' : '1')}
        />
      );
    case 'fact':
      return value.length > FACT_LENGTH_MAX ? (
        <textarea
          id={attributes.id}
          readOnly
          rows={4}
          value={value}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      ) : (
        <output id={attributes.id} aria-live="off">
          {value}
        </output>
      );
    default:
      return <TextControl {...props} field={field} />;
  }
}

export function FieldView({ field, value, problem }: Props) {
  const { text, onGesture } = useControls();
  const id = useId();
  const { name, label, kind, hint, isNotSimulated = false, isDisabled = false, whenAdded } = field;
  const control = controlOf({ kind: 'field', name, value });
  const onChange = (next: string) => onGesture({ kind: 'field', name, value: next });
  const isHidden = whenAdded !== undefined && value === '';
  const isSwapping = useRef(false);
  const swap = (next: string) => {
    isSwapping.current = true;
    onChange(next);
  };
  // An optional field and its "Add" button replace each other. Move the focus to whichever has just appeared.
  useLayoutEffect(() => {
    if (isSwapping.current) document.getElementById(id)?.focus();
    isSwapping.current = false;
  }, [isHidden]);
  if (isHidden)
    return (
      <div class="pve-field">
        <button
          id={id}
          type="button"
          class="pve-button"
          data-control={control}
          aria-label={`${text('add')}: ${label}`}
          onClick={() => swap(whenAdded)}
        >
          {text('add')}
        </button>
      </div>
    );
  const attributes = {
    id,
    disabled: isDisabled || isNotSimulated,
    'data-control': control,
    'aria-invalid': problem !== undefined,
    'aria-describedby': `${id}-note`,
  };
  const notSimulated = text('dialog.notSimulated');
  const isGroup = kind === 'grid' || kind === 'radio';
  const Caption = isGroup ? 'span' : 'label';
  return (
    <div class="pve-field" data-kind={kind} data-off={attributes.disabled} data-column={field.column}>
      <Caption class="pve-field-label" id={`${id}-label`} for={isGroup ? undefined : id}>
        {label}
      </Caption>
      <div class="pve-field-control">
        <Control
          field={field}
          value={value}
          onChange={onChange}
          attributes={attributes}
          notSimulated={notSimulated}
          labelId={`${id}-label`}
        />
        {whenAdded === undefined ? null : (
          <button
            type="button"
            class="pve-button"
            aria-label={`${text('remove')}: ${label}`}
            onClick={() => swap('')}
          >
            <Icon shape={Trash2} />
          </button>
        )}
        <span id={`${id}-note`} class="pve-field-note" data-problem={problem !== undefined}>
          {problem === undefined ? null : <Icon shape={CircleAlert} />}
          {[problem, isNotSimulated ? notSimulated : hint].filter(Boolean).join(' · ')}
        </span>
      </div>
    </div>
  );
}
