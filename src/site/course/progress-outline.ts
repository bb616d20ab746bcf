/** Builds the outline of modules, lessons and labs that the progress widgets use. */

import type { ModuleOutline } from '../../course/record/progress.ts';
import type { Lang } from '../../i18n/language.ts';
import type { TitledCourse, TitledModule } from '../../widgets/study/progress/outline.ts';
import { DUAL_NODE_ID } from '../exercises/catalog.ts';
import { CATALOG, loadExercise } from '../exercises/index.ts';
import { loadTickets } from '../exercises/tickets.ts';
import { GUIDE_LABS, LESSON_LABS } from '../labs/catalog.ts';
import { groupParts } from '../navigation/module-groups.ts';
import { navigationTexts } from '../navigation/texts.ts';
import { BANK } from '../quizzes/bank.ts';
import { COURSE, type CourseModule, PARTS } from './course-map.ts';
import { coursePath } from './course-path.ts';
import { currentLessonId } from './merged-lessons.ts';

const labsOf = (lessonId: string) =>
  LESSON_LABS.filter(({ lesson }) => lesson.id === lessonId).map(({ id, isOptional }) => ({
    id,
    ...(isOptional && { isOptional }),
  }));

export function moduleOutline({ slug, lessons }: CourseModule): ModuleOutline {
  return { slug, lessons: lessons.map(({ id, added }) => ({ id, added, labs: labsOf(id) })) };
}

function titledModules(lang: Lang): Promise<readonly TitledModule[]> {
  return Promise.all(
    COURSE.map(async (module) => ({
      slug: module.slug,
      title: module.title[lang],
      lessons: await Promise.all(
        module.lessons.map(async ({ id, added, splitFrom, replaces, slug, title }) => {
          const labs = labsOf(id).map(async (lab) => ({
            ...lab,
            title: (await loadExercise(lab.id, lang)).title,
          }));
          return {
            id,
            added,
            splitFrom,
            replaces: replaces?.map((merged) => merged.id),
            slug,
            title: title[lang],
            labs: await Promise.all(labs),
          };
        }),
      ),
    })),
  );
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
    modules: await titledModules(lang),
    parts: groupParts(COURSE, PARTS).map(({ number, title, modules }) => ({
      title: navigationTexts(lang)('part', { number, title: title[lang] }),
      modules: modules.map(({ slug }) => slug),
    })),
    path: coursePath(lang, hasPage),
    lessonOf: {
      question: lessonsById([...BANK.values()].flat()),
      lab: lessonsById(CATALOG.filter(({ kind }) => kind === 'lab')),
      drill: lessonsById(drills),
    },
    guideLabs: [...GUIDE_LABS, DUAL_NODE_ID],
    drills: drills.map(({ id }) => id),
  };
}
