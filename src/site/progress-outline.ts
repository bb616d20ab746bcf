/** The course as the progress widgets need it. */
import { loadExercise } from '../../labs/index.ts';
import type { ModuleOutline } from '../course/progress.ts';
import type { TitledModule } from '../widgets/study/progress/outline.ts';
import type { Lang } from '../widgets/ui/frame/texts.ts';
import { COURSE, type CourseModule } from './course-map.ts';
import { LESSON_LABS } from './labs/catalog.ts';

const labsOf = (lessonId: string) =>
  LESSON_LABS.filter(({ lesson }) => lesson.id === lessonId).map(({ id }) => ({ id }));

export function moduleOutline({ slug, lessons }: CourseModule): ModuleOutline {
  return { slug, lessons: lessons.map(({ id }) => ({ id, labs: labsOf(id) })) };
}

export function courseOutline(lang: Lang): Promise<readonly TitledModule[]> {
  return Promise.all(
    COURSE.map(async (module) => ({
      slug: module.slug,
      title: module.title[lang],
      lessons: await Promise.all(
        module.lessons.map(async ({ id, slug, title }) => {
          const labs = labsOf(id).map(async (lab) => ({
            ...lab,
            title: (await loadExercise(lab.id, lang)).title,
          }));
          return { id, slug, title: title[lang], labs: await Promise.all(labs) };
        }),
      ),
    })),
  );
}
