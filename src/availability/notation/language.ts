/** @deprecated Use `src/i18n/language.ts`. */
export {
  LANGUAGES,
  type Lang,
  LOCALES,
  languageFolder,
  separators,
  splitLanguage,
} from '../../i18n/language.ts';
