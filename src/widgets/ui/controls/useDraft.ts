/** Holds a field's text while it is being typed. The value changes only when the text can be parsed. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Checked, Issue } from '../../../availability/issue.ts';

export interface DraftOptions<Value, Problem> {
  readonly value: Value;
  readonly format: (value: Value) => string;
  readonly read: (text: string) => Checked<Value, Problem>;
  readonly onChange: (value: Value) => void;
  /** Explains how valid text was interpreted, where that is not obvious. */
  readonly explain?: (text: string) => string | undefined;
  /** Returns a key that distinguishes values that are formatted alike. Defaults to `format`. */
  readonly identify?: (value: Value) => string;
}

export interface Draft<Value, Problem = Issue> {
  /** The input's text: as typed, or else the formatted value. */
  readonly text: string;
  readonly issue: Problem | undefined;
  /** Explains how the last typed text was interpreted. It stays after leaving the field. */
  readonly note: string | undefined;
  type(text: string): void;
  /** Call on blur: normalises valid text and leaves invalid text as it is. */
  settle(): void;
  /** Keeps invalid text in the field when another part of the same field, such as its unit, changes the value. */
  keepFor(value: Value): void;
}

/** Keeps typed text until the value changes from elsewhere (a slider, a preset, reset). */
export function useDraft<Value, Problem = Issue>({
  value,
  format,
  read,
  onChange,
  explain,
  identify = format,
}: DraftOptions<Value, Problem>): Draft<Value, Problem> {
  const [draft, setDraft] = useState<{ text: string; belongsTo: string } | null>(null);
  const [note, setNote] = useState<{ text: string | undefined; belongsTo: string }>();
  const identity = identify(value);
  // Discard the typed text when the value changes from elsewhere, or it would reappear if the value changed back.
  useLayoutEffect(
    () => setDraft((previous) => (previous?.belongsTo === identity ? previous : null)),
    [identity],
  );
  const text = draft !== null && draft.belongsTo === identity ? draft.text : format(value);
  const current = read(text);
  return {
    text,
    issue: current.ok ? undefined : current.issue,
    note: note?.belongsTo === identity ? note.text : undefined,
    type(next) {
      const result = read(next);
      setDraft({ text: next, belongsTo: result.ok ? identify(result.value) : identity });
      setNote(result.ok ? { text: explain?.(next), belongsTo: identify(result.value) } : undefined);
      if (result.ok && identify(result.value) !== identity) onChange(result.value);
    },
    settle() {
      if (current.ok) setDraft(null);
    },
    keepFor(next) {
      if (!current.ok) setDraft({ text, belongsTo: identify(next) });
    },
  };
}
