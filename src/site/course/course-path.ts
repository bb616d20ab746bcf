/** The steps of the course with their pages and names. */

import { PLACEMENT_QUIZ } from '../../course/advice/placement.ts';
import { CORE_QUIZ } from '../../course/record/core-progress.ts';
import type { LearningPath, LearningStep } from '../../course/record/learning-path.ts';
import type { Lang } from '../../i18n/language.ts';
import { FIRST_HOUR_ID } from '../exercises/catalog.ts';
import { navigationTexts } from '../navigation/texts.ts';
import { CORE_QUIZ_SLUG, COURSE, lessonSlug, quizSlug } from './course-map.ts';

/**
 * Builds the learning path in one language.
 * @param hasPage Whether a page exists. Lessons and quizzes without one are omitted.
 */
export function coursePath(lang: Lang, hasPage: (slug: string) => boolean): LearningPath {
  const text = navigationTexts(lang);
  const step = (
    kind: LearningStep['kind'],
    id: string,
    slug: string,
    values: Record<string, string> = {},
  ): LearningStep => ({
    kind,
    id,
    slug,
    label: text(`step.${kind}`, values),
  });
  const steps = COURSE.flatMap((module) => [
    ...module.lessons.map((lesson) => ({
      ...step('lesson', lesson.id, lessonSlug(module, lesson), { title: lesson.title[lang] }),
      core: lesson.core,
      added: lesson.added,
      splitFrom: lesson.splitFrom,
    })),
    step('quiz', module.slug, quizSlug(module), { title: module.title[lang] }),
  ]);
  return {
    firstHour: step('first-hour', FIRST_HOUR_ID, 'first-hour'),
    placement: step('placement', PLACEMENT_QUIZ, 'placement'),
    steps: steps.filter(({ slug }) => hasPage(slug)),
    coreQuiz: step('core-quiz', CORE_QUIZ, CORE_QUIZ_SLUG),
    labs: step('labs', 'labs', 'labs'),
    drills: step('drills', 'drills', 'drills'),
    exam: step('exam', 'exam', 'exam/final'),
    done: step('done', 'done', 'exam/final'),
  };
}
