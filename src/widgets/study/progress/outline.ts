/** Types for the course outline with localised titles, and links to a module's lessons, labs and quiz. */

import type { CourseOutline } from '../../../course/advice/outline.ts';
import { labName } from '../../../course/exercise/lab-name.ts';
import type { LearningPath } from '../../../course/record/learning-path.ts';
import type { ModuleLab } from '../../../course/record/progress.ts';
import type { Lang } from '../../../i18n/language.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { progressTexts } from './texts.ts';

export interface TitledModule {
  readonly slug: string;
  readonly title: string;
  readonly lessons: readonly {
    readonly id: string;
    readonly added?: boolean | undefined;
    readonly splitFrom?: string | undefined;
    /** The ids of the released lessons that were merged into this one. */
    readonly replaces?: readonly string[] | undefined;
    readonly slug: string;
    readonly title: string;
    readonly labs: readonly (ModuleLab & { readonly title: string })[];
  }[];
}

export interface TitledCourse extends CourseOutline {
  readonly modules: readonly TitledModule[];
  /** The numbered parts of the core, each with the slugs of its modules. */
  readonly parts: readonly { readonly title: string; readonly modules: readonly string[] }[];
  readonly path: LearningPath;
  /** The ids of the labs that belong to how-to guides instead of lessons. */
  readonly guideLabs: readonly string[];
  readonly drills: readonly string[];
}

export interface StepLink {
  readonly kind: 'lesson' | 'lab' | 'quiz';
  readonly id: string;
  readonly label: string;
  readonly href: string;
}

/** A module's lessons, labs and quiz, in the order of the course. */
export function stepLinks(lang: Lang, module: TitledModule): readonly StepLink[] {
  const text = progressTexts(lang);
  const link = (kind: StepLink['kind'], id: string, title: string, slug: string): StepLink => ({
    kind,
    id,
    label: text(`step.${kind}`, { title }),
    href: pagePath(lang, slug),
  });
  return [
    ...module.lessons.flatMap(({ id, slug, title, labs }) => [
      link('lesson', id, title, `${module.slug}/${slug}`),
      ...labs.map((lab) => link('lab', lab.id, lab.title, `labs/${labName(lab.id)}`)),
    ]),
    link('quiz', module.slug, module.title, `${module.slug}/quiz`),
  ];
}
