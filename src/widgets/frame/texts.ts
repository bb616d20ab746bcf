/** @deprecated Use `src/i18n/texts.ts`, and `Lang` from `language.ts` beside it. */
export type { Lang } from '../../i18n/language.ts';
export { type Texts, type TextValues, textsFor } from '../../i18n/texts.ts';
