import de from '../../../../content/i18n/checks.de.json' with { type: 'json' };
import en from '../../../../content/i18n/checks.en.json' with { type: 'json' };
import type { Wording } from '../../../course/exercise/sentence.ts';
import { inLanguage, type Lang } from '../../../i18n/language.ts';

/** The sentences of all checks and faults, for an exercise that the build has not compiled. */
export function checkSentences(lang: Lang): Wording['sentences'] {
  return { ...en, ...inLanguage({ de, en }, lang) };
}
