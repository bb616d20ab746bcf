/**
 * Groups a drag of the scale, or typing a number and choosing its unit, into one edit, so that the calculator
 * compares the result with the settings before the whole edit.
 */
import type { HTMLAttributes } from 'preact';
import { useRef } from 'preact/hooks';
import type { LinkedSettings } from '../../../authoring.ts';
import type { CalculatorState } from './comparison.ts';
import { applyEntry, type Entry } from './entry.ts';

interface Edit {
  readonly enter: (entry: Entry) => void;
  /** Returns to the current settings, to undo a rejected entry. */
  readonly restore: () => void;
  /** Listeners for the element around the control, which detect the end of an edit. */
  readonly listeners: Pick<HTMLAttributes<HTMLDivElement>, 'onFocusOut' | 'onKeyDown' | 'onPointerDown'>;
}

export function useEdit({ settings, change }: LinkedSettings<CalculatorState>): Edit {
  const edit = useRef<{ start: CalculatorState; latest: CalculatorState } | null>(null);
  const endIf = (hasEnded: boolean): void => {
    if (hasEnded) edit.current = null;
  };
  return {
    enter: (entry) => {
      const start = edit.current?.latest === settings ? edit.current.start : settings;
      edit.current = { start, latest: applyEntry(start, entry) };
      change(edit.current.latest);
    },
    restore: () => change(settings),
    listeners: {
      onFocusOut: ({ relatedTarget }) => endIf(!(relatedTarget instanceof HTMLSelectElement)),
      onKeyDown: ({ key }) => endIf(key === 'Enter'),
      onPointerDown: ({ target }) => endIf(!(target instanceof Element && target.closest('.field'))),
    },
  };
}
