import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import type { Lang } from '../../../i18n/language.ts';
import { pictureTexts } from '../pictures/texts.ts';

/** The name of a picture question's family, or the title of any other question's lesson, without the heading. */
export function topicName(question: LocalQuestion, lang: Lang): string {
  if (question.type === 'picture') return pictureTexts(lang)(`topic.${question.family}`);
  return question.place?.name.split(' › ')[0] ?? '';
}
