/**
 * Groups a slider drag, or typing a number and choosing its unit, into one edit, so that the calculator compares the
 * result with the settings before the whole edit.
 */
import type { HTMLAttributes } from 'preact';
import { useRef } from 'preact/hooks';
import type { CalculatorSettings } from '../../../../course/models/calculator.ts';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { type CalculatorState, withBaseline } from './comparison.ts';

interface Edit {
  readonly update: (changes: Partial<CalculatorSettings>) => void;
  /** Listeners for the element around the field, which detect the end of a change. */
  readonly listeners: Pick<HTMLAttributes<HTMLDivElement>, 'onFocusOut' | 'onKeyDown' | 'onPointerDown'>;
}

export function useEdit({ settings, change }: LinkedSettings<CalculatorState>): Edit {
  const edit = useRef<{ start: CalculatorState; latest: CalculatorState } | null>(null);
  const endIf = (hasEnded: boolean): void => {
    if (hasEnded) edit.current = null;
  };
  return {
    update: (changes) => {
      const start = edit.current?.latest === settings ? edit.current.start : settings;
      edit.current = { start, latest: withBaseline(start, { ...settings, ...changes }) };
      change(edit.current.latest);
    },
    listeners: {
      onFocusOut: ({ currentTarget, relatedTarget }) =>
        endIf(!(relatedTarget instanceof Node && currentTarget.contains(relatedTarget))),
      onKeyDown: ({ key, target }) => endIf(key === 'Enter' && target instanceof HTMLInputElement),
      onPointerDown: ({ target }) => endIf(target instanceof HTMLInputElement && target.type === 'range'),
    },
  };
}
