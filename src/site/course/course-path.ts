/** The steps of the course with their pages and names. */

import { PLACEMENT_QUIZ } from '../../course/advice/placement.ts';
import type { LearningPath, LearningStep } from '../../course/record/learning-path.ts';
import type { Lang } from '../../i18n/language.ts';
import { pathTexts } from '../../widgets/study/progress/path-texts.ts';
import { FIRST_HOUR_ID } from '../exercises/catalog.ts';
import { COURSE, lessonSlug, quizSlug } from './course-map.ts';

/**
 * Builds the learning path in one language.
 * @param hasPage Whether a page exists. Lessons and quizzes without one are omitted.
 */
export function coursePath(lang: Lang, hasPage: (slug: string) => boolean): LearningPath {
  const text = pathTexts(lang);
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
    ...module.lessons.map((lesson) =>
      step('lesson', lesson.id, lessonSlug(module, lesson), {
        number: lesson.id.slice(1),
        title: lesson.title[lang],
      }),
    ),
    step('quiz', module.slug, quizSlug(module), { number: module.id.slice(1) }),
  ]);
  return {
    firstHour: step('first-hour', FIRST_HOUR_ID, 'first-hour'),
    placement: step('placement', PLACEMENT_QUIZ, 'placement'),
    steps: steps.filter(({ slug }) => hasPage(slug)),
    drills: step('drills', 'drills', 'drills'),
    exam: step('exam', 'exam', 'exam/final'),
    done: step('done', 'done', 'exam/final'),
  };
}
