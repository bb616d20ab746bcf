/**
 * A text field for a number in a given notation. It parses on each keystroke, and restores the earlier value while
 * the text is invalid.
 */
import type { ComponentChildren } from 'preact';
import type { Issue } from '#availability/issue.ts';
import type { FieldNotation } from './issue-text.ts';
import { TextField } from './TextField.tsx';
import { type DraftOptions, useDraft } from './useDraft.ts';

/** The props shared by all number fields. */
export interface NumberFieldProps {
  readonly id: string;
  readonly label: string;
  readonly value: number;
  readonly onChange: (value: number) => void;
  readonly restore?: DraftOptions<number, Issue>['restore'];
  readonly hint?: string | undefined;
  readonly suffix?: string;
  /** The value is a result that may lie outside the limits. */
  readonly isCalculated?: boolean | undefined;
}

interface Props extends NumberFieldProps {
  /** Formats a value for the input. */
  readonly format: (value: number) => string;
  readonly read: DraftOptions<number, Issue>['read'];
  readonly explain?: DraftOptions<number, Issue>['explain'];
  readonly notation: FieldNotation;
  /** Formats the last valid value for the error message. Defaults to `format`. */
  readonly formatForMessage?: (value: number) => string;
  readonly inputMode: 'text' | 'decimal' | 'numeric';
  readonly children?: ComponentChildren;
}

export function NotationField({
  value,
  format,
  read,
  explain,
  onChange,
  restore,
  isCalculated,
  formatForMessage = format,
  ...field
}: Props) {
  const draft = useDraft<number>({ value, format, read, explain, onChange, restore, isCalculated });
  return <TextField {...field} draft={draft} lastValidText={formatForMessage(value)} />;
}
