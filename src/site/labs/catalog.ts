/** Maps labs to their lessons and builds the links between them. */

import type { Exercise } from '#course/exercise/exercise.ts';
import { labMinutes } from '#course/exercise/minutes.ts';
import { FALLBACK_LANGUAGE, type Lang } from '#i18n/language.ts';
import type { LessonLink, StepLessons } from '#widgets/activities/lab/task-pane-props.ts';
import { labTexts } from '#widgets/activities/lab/texts.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { type CourseLesson, LESSON_PAGES, lessonSlug } from '../course/course-map.ts';
import { currentLessonId } from '../course/merged-lessons.ts';
import { BUILD_A_CLUSTER_ID, DUAL_NODE_ID, guideOf, isLessonLab, labSlug } from '../exercises/catalog.ts';
import { CATALOG, labIds, labName, loadExercise } from '../exercises/index.ts';
import { ROUTE_LOCALES } from '../lang.ts';
import { OVERVIEW_SLUG } from '../navigation/sections.ts';

/** A lesson's labs. Those that have the id of a lesson merged into it come last, with that lesson's page. */
function labsOf(lesson: CourseLesson) {
  return CATALOG.filter((entry) => isLessonLab(entry) && currentLessonId(entry.lesson ?? '') === lesson.id)
    .map(({ id }) => ({ id, formerPage: lesson.replaces?.find((merged) => merged.id === id)?.page }))
    .toSorted((a, b) => Number(a.formerPage !== undefined) - Number(b.formerPage !== undefined));
}

/**
 * The labs that belong to a lesson, in course order. A lab's `number` is its lesson's id without the L, and further
 * labs of a lesson add a letter: 7.4, 7.4b. A lab that came from another module with a merged lesson `isOptional`, so
 * that a finished module stays finished.
 */
export const LESSON_LABS = LESSON_PAGES.flatMap(({ module, lesson }) =>
  labsOf(lesson).map(({ id, formerPage }, index) => ({
    id,
    number: lesson.id.slice(1) + (index === 0 ? '' : String.fromCharCode('a'.charCodeAt(0) + index)),
    isOptional: formerPage !== undefined && !formerPage.startsWith(`${module.slug}/`),
    module,
    lesson,
  })),
);

/** The ids of the labs in which a how-to guide is practised, including the one that builds the dual node. */
export const GUIDE_LABS: readonly string[] = CATALOG.filter(
  (entry) => guideOf(entry) || entry.id === DUAL_NODE_ID,
).map(({ id }) => id);

/** The pages of the labs with a cluster, or of those without, by the route's parameter. The first hour has its own route. */
export async function labRoutes(parameter: 'lab' | 'paperLab') {
  const labs = await Promise.all(labIds.map((id) => loadExercise(id)));
  return labs
    .filter(({ id, start }) => id !== BUILD_A_CLUSTER_ID && parameter === (start ? 'lab' : 'paperLab'))
    .flatMap(({ id }) =>
      ROUTE_LOCALES.map(({ lang, locale }) => ({
        params: { locale, [parameter]: labName(id) },
        props: { lang, id },
      })),
    );
}

export function labPath(lang: Lang, id: string): string {
  return pagePath(lang, labSlug(id));
}

/**
 * The link from a lab back to its lesson. A guide's exercise links to the guide, and a lab without a lesson to the
 * lab index.
 */
export function lessonLink(lang: Lang, id: string): LessonLink {
  const text = labTexts(lang);
  if (CATALOG.some((entry) => guideOf(entry) === id)) {
    const guide = pagePath(lang, `how-to/${id}`);
    return { path: guide, href: guide, label: text('howTo'), isHowTo: true };
  }
  if (id === BUILD_A_CLUSTER_ID) {
    const course = pagePath(lang, OVERVIEW_SLUG);
    return { path: course, href: course, label: text('wholeCourse') };
  }
  if (id === DUAL_NODE_ID) {
    const page = pagePath(lang, 'how-to/build-cluster');
    return { path: page, href: page, label: text('ownHardware') };
  }
  const found = LESSON_LABS.find((entry) => entry.id === id);
  const path = pagePath(lang, found ? lessonSlug(found.module, found.lesson) : 'labs');
  if (!found) return { path, href: path, label: text('all') };
  return {
    path,
    href: `${path}#${labName(id)}-card`,
    label: text('lesson', { title: found.lesson.title[lang] }),
  };
}

/**
 * Returns links to the lessons that an exercise's steps refer to, keyed by lesson id.
 * @throws RangeError when a step names a lesson that does not exist.
 */
export function stepLessons({ id, lang, steps }: Exercise): StepLessons {
  const links = steps
    .flatMap((step) => step.lesson ?? [])
    .map((named) => {
      const found = LESSON_PAGES.find(({ lesson }) => lesson.id === currentLessonId(named));
      if (!found) throw new RangeError(`A step of '${id}' names the lesson ${named}, which does not exist.`);
      const href = pagePath(lang, found.slug);
      return [named, { href, label: labTexts(lang)('lesson', { title: found.lesson.title[lang] }) }] as const;
    });
  return Object.fromEntries(links);
}

/** A lab's duration, which is the same in every language. */
export async function minutesOf(id: string): Promise<number> {
  return labMinutes(await loadExercise(id, FALLBACK_LANGUAGE));
}

/** Formats a lab's kind and size, such as "Simulator lab · 10 min · 4 steps". */
export async function labFacts({ id, lang, start, steps }: Exercise): Promise<string> {
  const text = labTexts(lang);
  const kind = text(start ? 'kind.cluster' : 'kind.paper');
  return `${kind} · ${text('size', { minutes: await minutesOf(id), steps: steps.length })}`;
}
