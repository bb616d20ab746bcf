/** A list that the reader edits: one row of fields for each item, with buttons to remove and add rows. */
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { Button } from './Button.tsx';
import './fields.css';

interface Props<Row> {
  readonly legend: string;
  readonly rows: readonly Row[];
  readonly max: number;
  readonly onChange: (rows: readonly Row[]) => void;
  /** The number of rows at which they can no longer be removed. */
  readonly min?: number;
  readonly onAdd: () => void;
  /** Buttons that add other kinds of row. */
  readonly otherButtons?: ComponentChildren;
  readonly words: {
    readonly add: string;
    /** The accessible name of the add button, if its text is not enough. */
    readonly addLabel?: string;
    readonly remove: string;
    /** The accessible name of a row's remove button. */
    readonly removeRow: (number: number) => string;
    /** The message shown when the list has `max` rows. */
    readonly full?: string;
  };
  /** The fields of one row. Rows are numbered from 1. */
  readonly children: (row: Row, edit: (changes: Partial<Row>) => void, number: number) => ComponentChildren;
}

export function RowList<Row>(props: Props<Row>) {
  const { legend, rows, min = 0, max, onChange, onAdd, otherButtons, words, children } = props;
  const addButton = useRef<HTMLButtonElement>(null);
  const isFull = rows.length >= max;
  // Stable keys keep unfinished input in its row when an earlier row is removed.
  const keys = useRef<number[]>([]).current;
  while (keys.length < rows.length) keys.push((keys.at(-1) ?? 0) + 1);
  const remove = (at: number) => {
    keys.splice(at, 1);
    onChange(rows.filter((_, index) => index !== at));
    addButton.current?.focus();
  };
  const edit = (at: number, changes: Partial<Row>) =>
    onChange(rows.map((row, index) => (index === at ? { ...row, ...changes } : row)));
  return (
    <fieldset class="choice">
      <legend class="field-label">{legend}</legend>
      <ol class="plain-list field-rows">
        {rows.map((row, at) => (
          <li key={keys[at]}>
            {children(row, (changes) => edit(at, changes), at + 1)}
            {rows.length > min && (
              <Button aria-label={words.removeRow(at + 1)} onClick={() => remove(at)}>
                {words.remove}
              </Button>
            )}
          </li>
        ))}
      </ol>
      <div class="button-row">
        {/* Uses `aria-disabled`, so that the Add button can take the focus when a row is removed from a full list. */}
        <Button
          buttonRef={addButton}
          aria-label={words.addLabel}
          aria-disabled={isFull}
          onClick={() => isFull || onAdd()}
        >
          {words.add}
        </Button>
        {otherButtons}
      </div>
      {isFull && words.full && <p class="field-hint">{words.full}</p>}
    </fieldset>
  );
}
