/** What stands in a field while it is typed. The value in force changes only when the text can be read. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Checked, Issue } from '../../../availability/issue.ts';

export interface DraftOptions<Value, Problem> {
  readonly value: Value;
  readonly format: (value: Value) => string;
  readonly read: (text: string) => Checked<Value, Problem>;
  readonly onChange: (value: Value) => void;
  /** Says how a readable text was understood, where that is not obvious. */
  readonly explain?: (text: string) => string | undefined;
  /** Tells values apart that are written alike; `format` if not given. */
  readonly identify?: (value: Value) => string;
}

export interface Draft<Value, Problem = Issue> {
  /** Text for the input: what was typed, or the value as it is usually written. */
  readonly text: string;
  readonly issue: Problem | undefined;
  /** How the last typed text was understood. It stays after leaving the field. */
  readonly note: string | undefined;
  type(text: string): void;
  /** Leaving the field: a readable text becomes the usual notation, an unreadable one stays as it is. */
  settle(): void;
  /** Keeps an unreadable text in the field although the value changes, because of another part of the same field. */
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
  // Otherwise a replaced text would reappear when the value changes back.
  useLayoutEffect(() => setDraft((kept) => (kept?.belongsTo === identity ? kept : null)), [identity]);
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
