/**
 * Holds a field's text while it is being typed. Valid text changes the value at once. If the entry then becomes
 * invalid, the value from before the entry is restored, so that no prefix of rejected text stays in effect.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Checked, Issue } from '#availability/issue.ts';

export interface DraftOptions<Value, Problem> {
  readonly value: Value;
  readonly format: (value: Value) => string;
  readonly read: (text: string) => Checked<Value, Problem>;
  /**
   * To undo a rejected entry, the `onChange` from before the entry is called with the `value` from then. That also
   * restores any other settings that the entry has changed.
   */
  readonly onChange: (value: Value) => void;
  /** Undoes a rejected entry instead of `onChange`, which is then also called for text that repeats the value. */
  readonly restore?: (() => void) | undefined;
  /** The value is a result that may lie outside the field's limits, so only typed text is validated. */
  readonly isCalculated?: boolean | undefined;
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
  /** Call on blur or Enter: ends the entry, normalises valid text and leaves invalid text as it is. */
  settle(): void;
  /** Keeps invalid text in the field when another part of the same field, such as its unit, changes the value. */
  keepFor(value: Value): void;
}

interface Typed<Problem> {
  readonly text: string;
  /** The identity of the value for which this text is shown. */
  readonly belongsTo: string;
  readonly issue?: Problem | undefined;
}

const CONTROL_EVENTS = ['input', 'click', 'hashchange'];

/** The state before an entry began. */
interface Origin {
  readonly identity: string;
  readonly restore: () => void;
  /** Whether the entry has changed anything since. */
  hasChanged: boolean;
}

/** Whether `longer` is `shorter` with text inserted in one place. */
function hasInsertion(shorter: string, longer: string): boolean {
  let common = 0;
  while (common < shorter.length && shorter[common] === longer[common]) common++;
  return longer.length >= shorter.length && longer.endsWith(shorter.slice(common));
}

/**
 * Whether `next` continues the entry `previous`, by an insertion or one deleted character, instead of replacing it.
 * This decides which value a rejected entry falls back to.
 */
export function continuesEntry(previous: string, next: string): boolean {
  return (
    hasInsertion(previous, next) || (next.length === previous.length - 1 && hasInsertion(next, previous))
  );
}

/** Keeps typed text until the value changes from elsewhere (a slider, a preset, reset). */
export function useDraft<Value, Problem = Issue>({
  value,
  format,
  read,
  onChange,
  restore,
  explain,
  isCalculated,
  identify = format,
}: DraftOptions<Value, Problem>): Draft<Value, Problem> {
  const [draft, setDraft] = useState<Typed<Problem> | null>(null);
  const [note, setNote] = useState<{ text: string | undefined; belongsTo: string }>();
  const origin = useOrigin();
  const identity = identify(value);
  // Discard the typed text when the value changes from elsewhere, or it would reappear if the value changed back.
  useLayoutEffect(
    () => setDraft((previous) => (previous?.belongsTo === identity ? previous : null)),
    [identity],
  );
  const typed = draft?.belongsTo === identity ? draft : undefined;
  const text = typed?.text ?? format(value);
  const current = isCalculated && !typed ? undefined : read(text);
  // Rejected text stays rejected even if it would be valid with the restored value, such as in its unit.
  const issue = current && !current.ok ? current.issue : typed?.issue;
  return {
    text,
    issue,
    note: note?.belongsTo === identity ? note.text : undefined,
    type(next) {
      if (!(origin.current && typed && continuesEntry(typed.text, next)))
        origin.current = { identity, restore: restore ?? (() => onChange(value)), hasChanged: false };
      const result = read(next);
      if (result.ok) {
        const belongsTo = identify(result.value);
        setDraft({ text: next, belongsTo });
        setNote({ text: explain?.(next), belongsTo });
        if (belongsTo === identity && !restore) return;
        origin.current.hasChanged = true;
        return onChange(result.value);
      }
      setDraft({ text: next, belongsTo: origin.current.identity, issue: result.issue });
      setNote(undefined);
      if (origin.current.hasChanged) origin.current.restore();
      origin.current.hasChanged = false;
    },
    settle() {
      origin.current = null;
      if (issue === undefined) setDraft(null);
    },
    keepFor(next) {
      if (issue !== undefined) setDraft({ text, belongsTo: identify(next), issue });
    },
  };
}

/**
 * Holds the origin of the current entry, and forgets it when another control is used. On a touch screen that need not
 * move the focus, and restoring the origin would undo that control's change too.
 */
function useOrigin() {
  const origin = useRef<Origin | null>(null);
  useLayoutEffect(() => {
    const forget = ({ target }: Event) => {
      if (target !== document.activeElement) origin.current = null;
    };
    for (const type of CONTROL_EVENTS) addEventListener(type, forget, true);
    return () => {
      for (const type of CONTROL_EVENTS) removeEventListener(type, forget, true);
    };
  }, []);
  return origin;
}
