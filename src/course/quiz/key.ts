/**
 * A question's key names one revision and one variant: `M4-Q2`, `M4-Q2@2`, `M4-Q2@2~3`. Answers are stored under the
 * key, so their positions always refer to the options that the learner saw.
 */

/** Builds a question key. Revision 1 and variant 0 are omitted, so the ids of the first release are valid keys. */
export function questionKey(id: string, revision: number, variant: number): string {
  return `${id}${revision === 1 ? '' : `@${revision}`}${variant === 0 ? '' : `~${variant}`}`;
}

/** Extracts the question's id from a key: `M4-Q2@2~3` → `M4-Q2`. */
export function idOfKey(key: string): string {
  return key.replace(/[@~].*$/, '');
}

/** Extracts the module's id from a key: `M4-Q2@2~3` → `M4`. */
export function moduleOfKey(key: string): string {
  return key.replace(/-.*$/, '');
}

export const isPictureKey = (key: string): boolean => /^M\d+-P/.test(key);

/** The id of the flash card that a missed question becomes; all its variants share one. */
export function missedCardId(key: string): string {
  return `question/${idOfKey(key)}`;
}
