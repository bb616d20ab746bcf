/** The generated sentence of a goal. It needs all checks, so only modules that load on demand import it. */
import { readCheck, type WrittenCheck } from '#course/exercise/check.ts';
import { sentenceOf } from '#course/exercise/sentence.ts';
import type { Lang } from '#i18n/language.ts';
import { checkSentences } from '../../ui/text/check-sentences.ts';

export function goalText(check: WrittenCheck, lang: Lang): string {
  return sentenceOf(readCheck(check), { lang, sentences: checkSentences(lang) });
}
