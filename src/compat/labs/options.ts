/** Options of questions whose right one is computed. */
import type { BothLanguages } from './screenplay.ts';

/** What reads the same in both languages: names, commands, states. */
export function same(text: string): BothLanguages {
  return { de: text, en: text };
}

/** An option that is right exactly when the cluster or a formula says so. */
export function option(text: BothLanguages, isRight: boolean, why: BothLanguages) {
  return { ...text, why, ...(isRight ? ({ right: true } as const) : {}) };
}
