/** Computes the URL and label of the button that leads to the learner's next step in the course. */
import {
  isNewcomer,
  type LearningPath,
  type LearningStep,
  nextStep,
  routeStep,
  stepAfter,
} from '../../../course/record/learning-path.ts';
import { type LearnerRecord, readEntry, readSection } from '../../../course/record/record.ts';
import type { Lang } from '../../../i18n/language.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { pathTexts } from './path-texts.ts';

export interface NextLink {
  readonly kind?: LearningStep['kind'];
  readonly href: string;
  readonly label: string;
}

/** The lesson or how-to guide that a lab belongs to: the page's `path`, and the `href` of the lab's card on it. */
export interface LabOrigin {
  readonly path: string;
  readonly href: string;
  readonly isHowTo?: boolean;
}

function linkTo(
  lang: Lang,
  { kind, slug, label }: LearningStep,
  verb: 'begin' | 'continue' | 'next' | 'deeper' = 'continue',
): NextLink {
  return {
    kind,
    href: pagePath(lang, slug),
    label: pathTexts(lang)(verb, { step: label }),
  };
}

/** Whether the step is the learner's first lesson beyond the core. */
function leavesCore(record: LearnerRecord, { steps }: LearningPath, step: LearningStep): boolean {
  const deeper = steps.filter(({ kind, core }) => kind === 'lesson' && !core);
  return (
    steps.some(({ core }) => core) &&
    deeper.includes(step) &&
    !deeper.some(({ id }) => readEntry(record, 'lessons', id))
  );
}

/** Whether the step leads from a deeper lesson into the core, of which the learner has read nothing. */
function entersCore(
  record: LearnerRecord,
  { steps }: LearningPath,
  page: string,
  step: LearningStep,
): boolean {
  return (
    step.core === true &&
    steps.some(({ slug, core }) => slug === page && !core) &&
    !steps.some(({ id, core }) => core && readEntry(record, 'lessons', id))
  );
}

/** The LMS package of one module is scored on that module, so there the route follows the order of its lessons. */
export function pathInPackage(path: LearningPath): LearningPath {
  if (typeof window === 'undefined' || !window.quorateIsModulePackage) return path;
  return { ...path, steps: path.steps.map((step) => ({ ...step, core: false })) };
}

/**
 * Returns the link to the learner's next step.
 * @param page The slug of the lesson, quiz or overview at whose end the link appears.
 */
export function nextLink(
  lang: Lang,
  record: LearnerRecord,
  path: LearningPath,
  page?: string,
  startLabel = pathTexts(lang)('start'),
): NextLink {
  const resume = (step: LearningStep): NextLink =>
    linkTo(lang, step, leavesCore(record, path, step) ? 'deeper' : 'continue');
  if (page !== undefined) {
    const isStart = page === 'course' && readSection(record, 'lessons').size === 0;
    const step = stepAfter(record, path, page);
    if (page === 'course' && !isStart) return resume(step);
    const onward = linkTo(lang, step, isStart ? 'begin' : 'next');
    if (page.endsWith('/quiz')) return { ...onward, label: pathTexts(lang)('skipQuiz') };
    return entersCore(record, path, page, step) ? { ...onward, label: pathTexts(lang)('startCore') } : onward;
  }
  const link = resume(nextStep(record, path));
  return isNewcomer(record, path) ? { ...link, label: startLabel } : link;
}

/**
 * Returns the link shown at the end of the activity (such as a lab or quiz) at `pathname`. A lab links back to its
 * how-to guide, or to its lesson if that is still unread. A learner who skips the lab goes past that lesson.
 */
export function linkAfterActivity(
  lang: Lang,
  record: LearnerRecord,
  path: LearningPath,
  pathname: string,
  from?: LabOrigin,
  isSkip = false,
): NextLink {
  const text = pathTexts(lang);
  if (from?.isHowTo) return { href: from.href, label: text('backToGuide') };
  const lesson = path.steps.find(({ slug }) => from?.path.includes(`/${slug}/`));
  if (from && lesson && !readEntry(record, 'lessons', lesson.id))
    return isSkip
      ? linkTo(lang, stepAfter(record, path, lesson.slug))
      : { href: from.href, label: text('back') };
  const link = nextLink(lang, record, path);
  // A run from a shared link earns no credit, so the activity that has just ended may still count as unfinished.
  return pathname.startsWith(link.href) ? linkTo(lang, routeStep(record, path)) : link;
}
