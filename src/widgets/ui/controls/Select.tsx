/** A labelled drop-down list. */
import type { SelectHTMLAttributes } from 'preact';
import { labelled, type OptionProps } from './options.ts';

type InputProps<Value extends string | number> = Omit<OptionProps<Value>, 'id'> &
  Pick<SelectHTMLAttributes<HTMLSelectElement>, 'id' | 'class' | 'aria-label' | 'aria-describedby'>;

/** The `<select>` without a visible label, such as the unit beside a number. */
export function SelectInput<Value extends string | number>({
  options,
  onChange,
  ...select
}: InputProps<Value>) {
  const groups = [...Map.groupBy(labelled(options), ({ group }) => group)];
  const all = groups.flatMap(([, members]) => members);
  return (
    <select
      class="input"
      // Without `autocomplete="off"`, the browser restores the previous choice on back navigation without notifying
      // the widget.
      autocomplete="off"
      {...select}
      onChange={(event) => {
        const chosen = all[event.currentTarget.selectedIndex];
        if (chosen) onChange(chosen.value);
      }}
    >
      {groups.flatMap(([group, members]) => {
        const items = members.map(({ value, label }) => (
          <option key={value} value={value}>
            {label}
          </option>
        ));
        return group ? (
          <optgroup key={group} label={group}>
            {items}
          </optgroup>
        ) : (
          items
        );
      })}
    </select>
  );
}

interface Props<Value extends string | number> extends OptionProps<Value> {
  readonly label: string;
  readonly hint?: string | undefined;
}

export function Select<Value extends string | number>({ label, hint, ...select }: Props<Value>) {
  const hintId = `${select.id}-hint`;
  return (
    <div class="field">
      <label class="field-label" for={select.id}>
        {label}
      </label>
      <SelectInput {...select} aria-describedby={hint ? hintId : undefined} />
      {hint ? (
        <p class="field-hint" id={hintId}>
          {hint}
        </p>
      ) : null}
    </div>
  );
}
