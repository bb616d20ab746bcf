/** The steps of the course with their pages and names. */

import { PLACEMENT_QUIZ } from '#course/advice/placement.ts';
import type { LearningPath, LearningStep } from '#course/progress/learning-path.ts';
import { SHORT_COURSE_QUIZ } from '#course/progress/short-course.ts';
import type { Lang } from '#i18n/language.ts';
import { formatFragment, parseFragment, withPart } from '#widgets/ui/frame/fragment.ts';
import { BUILD_A_CLUSTER_ID } from '../exercises/catalog.ts';
import { minutesOf } from '../labs/catalog.ts';
import { TOUR_SLUG } from '../navigation/sections.ts';
import { navigationTexts } from '../navigation/texts.ts';
import { COURSE, lessonSlug, PARTS, quizSlug, SHORT_COURSE_QUIZ_SLUG } from './course-map.ts';

export const TOUR_MINUTES = 12;
/** The time of "Build a cluster", rounded up to five minutes. */
export const BUILD_A_CLUSTER_MINUTES = 5 * Math.ceil((await minutesOf(BUILD_A_CLUSTER_ID)) / 5);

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
  const stop = (kind: 'tour' | 'first-hour' | 'drills' | 'exam', id: string, slug: string, minutes = 0) => ({
    ...step(kind, id, slug),
    invitation: text(`invitation.${kind}`, { minutes }),
  });
  return {
    tour: stop('tour', TOUR_SLUG, TOUR_SLUG, TOUR_MINUTES),
    buildACluster: stop('first-hour', BUILD_A_CLUSTER_ID, 'first-hour', BUILD_A_CLUSTER_MINUTES),
    placement: step('placement', PLACEMENT_QUIZ, 'placement'),
    steps: steps.filter(({ slug }) => hasPage(slug)),
    parts: PARTS.map(({ quiz, number, title, modules }) => ({
      title: title[lang],
      modules: modules.map(({ slug }) => slug),
      quiz: step(
        'quiz',
        quiz,
        `practice${formatFragment(withPart(parseFragment(''), 'quiz', { part: String(number) }))}`,
        { title: title[lang] },
      ),
    })),
    shortCourseQuiz: step('core-quiz', SHORT_COURSE_QUIZ, SHORT_COURSE_QUIZ_SLUG),
    drills: stop('drills', 'drills', 'drills'),
    exam: stop('exam', 'exam', 'exam/final'),
    done: step('done', 'done', 'exam/final'),
  };
}
