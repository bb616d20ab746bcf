/** Helpers for the options of lab questions whose correct answer is computed. */
import type { BothLanguages } from './screenplay.ts';

/** Wraps a text that is the same in both languages, such as a name, a command or a state. */
export function same(text: string): BothLanguages {
  return { de: text, en: text };
}

/** Creates an option whose correctness is computed from the cluster or a formula. */
export function option(text: BothLanguages, isRight: boolean, why: BothLanguages) {
  return { ...text, why, ...(isRight ? ({ right: true } as const) : {}) };
}
