/** Lists the quizzes for the practice page: one on the whole course, and one for each of its parts. */
import { MIXED_QUIZ_SIZE, questionsOn, SHORT_COURSE_QUIZ_SIZE } from '#course/quiz/draw.ts';
import type { BankQuestion } from '#course/quiz/local-bank.ts';
import type { Lang } from '#i18n/language.ts';
import type { ListedQuiz } from '#widgets/study/quiz/PartQuizzes.tsx';
import { quizTexts } from '#widgets/study/quiz/texts.ts';
import { PARTS } from '../course/course-map.ts';
import { localBank } from './bank.ts';

const modulesOf = (pool: readonly BankQuestion[]): string[] => [...new Set(pool.map(({ module }) => module))];

export function partQuizzes(lang: Lang): { readonly lang: Lang; readonly quizzes: readonly ListedQuiz[] } {
  const bank = localBank(lang);
  const title = quizTexts(lang)('allParts');
  const mixed = { quiz: 'mixed', title, modules: modulesOf(bank), size: MIXED_QUIZ_SIZE };
  const parts = PARTS.map((part) => {
    const lessons = part.lessons.map(({ id }) => id);
    const modules = modulesOf(questionsOn(bank, lessons));
    const title = part.title[lang];
    return { quiz: part.quiz, title, modules, lessons, size: SHORT_COURSE_QUIZ_SIZE, hasPictures: true };
  });
  return { lang, quizzes: [mixed, ...parts] };
}
