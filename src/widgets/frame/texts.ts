/** @deprecated Use `src/i18n/texts.ts`, and `Lang` from `language.ts` beside it. */
export type { Lang } from '../../i18n/language.ts';
export type { TextValues } from '../../i18n/placeholders.ts';
export { type Texts, textsFor } from '../../i18n/texts.ts';
