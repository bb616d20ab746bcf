/** Which lab belongs to which lesson, and where both are found. */
import { bigLabOf, type LabId, labIds, labName } from '../../../labs/index.ts';
import { labMinutes } from '../../course/exercise/minutes.ts';
import type { Lab, PaperLab } from '../../course/lab/lab.ts';
import type { LessonLink } from '../../widgets/activities/lab/guide-props.ts';
import { labTexts } from '../../widgets/activities/lab/texts.ts';
import { pagePath } from '../../widgets/ui/frame/page-path.ts';
import type { Lang } from '../../widgets/ui/frame/texts.ts';
import { COURSE, lessonSlug } from '../course-map.ts';

/** In the order of the course. */
export const LESSON_LABS = COURSE.flatMap((module) =>
  module.lessons.flatMap((lesson) =>
    labIds
      .filter((id) => id === lesson.id || id === bigLabOf[lesson.id])
      .map((id) => ({ id, module, lesson })),
  ),
);

export function labPath(lang: Lang, id: string): string {
  return pagePath(lang, `labs/${labName(id)}`);
}

/** Leads to the index for a lab that no lesson claims. */
export function lessonLink(lang: Lang, id: LabId): LessonLink {
  const text = labTexts(lang);
  const found = LESSON_LABS.find((entry) => entry.id === id);
  const path = pagePath(lang, found ? lessonSlug(found.module, found.lesson) : 'labs');
  if (!found) return { path, href: path, label: text('all') };
  return {
    path,
    href: `${path}#${labName(id)}-card`,
    label: text('lesson', { lesson: found.lesson.id.slice(1) }),
  };
}

/** "Simulator lab · 10 min · 4 steps" */
export function labFacts(lang: Lang, lab: Lab | PaperLab): string {
  const text = labTexts(lang);
  const kind = text('scenario' in lab ? 'kind.cluster' : 'kind.paper');
  return `${kind} · ${text('size', { minutes: labMinutes(lab), steps: lab.steps.length })}`;
}
