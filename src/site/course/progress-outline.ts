/** Builds the outline of modules, lessons and labs that the progress widgets use. */

import type { ModuleOutline } from '#course/progress/progress.ts';
import type { Lang } from '#i18n/language.ts';
import type { TitledCourse } from '#widgets/study/progress/outline.ts';
import { CATALOG } from '../exercises/index.ts';
import { loadTickets } from '../exercises/tickets.ts';
import { GUIDE_LABS, LESSON_LABS } from '../labs/catalog.ts';
import { BANK } from '../quizzes/bank.ts';
import { pictureEntries } from '../quizzes/pictures.ts';
import { COURSE, type CourseModule } from './course-map.ts';
import { coursePath } from './course-path.ts';
import { currentLessonId } from './merged-lessons.ts';

const labsOf = (lessonId: string) =>
  LESSON_LABS.filter(({ lesson }) => lesson.id === lessonId).map(({ id, isOptional }) => ({
    id,
    ...(isOptional && { isOptional }),
  }));

export function moduleOutline({ slug, lessons }: CourseModule): ModuleOutline {
  const outlines = lessons.map(({ id, added, splitFrom, replaces }) => {
    return { id, added, splitFrom, replaces: replaces?.map((merged) => merged.id), labs: labsOf(id) };
  });
  return { slug, lessons: outlines };
}

function lessonsById(entries: readonly { readonly id: string; readonly lesson?: string | undefined }[]) {
  return Object.fromEntries(
    entries.flatMap(({ id, lesson }) => (lesson ? [[id, currentLessonId(lesson)]] : [])),
  );
}

export async function courseOutline(lang: Lang, hasPage: (slug: string) => boolean): Promise<TitledCourse> {
  const tickets = await loadTickets(lang);
  const drills = tickets.flatMap(({ summary, compiled }) =>
    summary.drills.map((id, cause) => ({ id, lesson: compiled.variants?.[cause]?.lesson })),
  );
  return {
    modules: COURSE.map(moduleOutline),
    path: coursePath(lang, hasPage),
    lessonOf: {
      question: lessonsById([...[...BANK.values()].flat(), ...pictureEntries(lang)]),
      lab: lessonsById(CATALOG.filter(({ kind }) => kind === 'lab')),
      drill: lessonsById(drills),
    },
    guideLabs: GUIDE_LABS,
    drills: drills.map(({ id }) => id),
  };
}
