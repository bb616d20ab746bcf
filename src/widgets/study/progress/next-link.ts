/** Computes the URL and label of the button that leads to the learner's next step in the course. */
import type { LearningPath, LearningStep } from '#course/progress/learning-path.ts';
import { hasBegun, nextStep, routeStep, stepAfter } from '#course/progress/next-step.ts';
import { readEntry, type SavedProgress } from '#course/progress/saved-progress.ts';
import type { Lang } from '#i18n/language.ts';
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
  record: SavedProgress,
  { steps }: LearningPath,
  step: LearningStep,
  verb: 'continue' | 'next' = 'continue',
): NextLink {
  const text = pathTexts(lang);
  const startsShortCourse =
    step.core && !steps.some(({ id, core }) => core && readEntry(record, 'lessons', id));
  const invitation = hasBegun(record, step) ? undefined : step.invitation;
  return {
    kind: step.kind,
    href: pagePath(lang, step.slug),
    label:
      invitation ??
      text(startsShortCourse && step === steps.find(({ core }) => core) ? 'startCore' : verb, {
        step: step.label,
      }),
  };
}

/** The LMS package of one module is scored on that module, so there the route follows the modules and their quizzes. */
export function pathInPackage(path: LearningPath): LearningPath {
  if (typeof window === 'undefined' || !window.quorateIsModulePackage) return path;
  const steps = path.steps.map((step) => ({ ...step, core: false }));
  const parts = steps
    .filter(({ kind }) => kind === 'quiz')
    .map((quiz) => ({ title: quiz.label, modules: [quiz.id], quiz }));
  return { ...path, steps, parts };
}

/**
 * Returns the link to the learner's next step.
 * @param page The slug of the tour, lesson, quiz or module at whose end the link appears.
 */
export function nextLink(lang: Lang, record: SavedProgress, path: LearningPath, page?: string): NextLink {
  if (page === undefined) return linkTo(lang, record, path, nextStep(record, path));
  const link = linkTo(lang, record, path, stepAfter(record, path, page, Date.now()), 'next');
  return page.endsWith('/quiz') ? { ...link, label: pathTexts(lang)('skipQuiz') } : link;
}

/**
 * Returns the link shown at the end of the activity (such as a lab or quiz) at `pathname`. A lab links back to its
 * how-to guide, or to its lesson if that is still unread. A learner who skips the lab goes past that lesson.
 */
export function linkAfterActivity(
  lang: Lang,
  record: SavedProgress,
  path: LearningPath,
  pathname: string,
  from?: LabOrigin,
  isSkip = false,
): NextLink {
  const text = pathTexts(lang);
  if (from?.isHowTo) return { href: from.href, label: text('backToGuide') };
  const lesson = path.steps.find(({ slug }) => from?.path.includes(`/${slug}/`));
  const isUnread = lesson !== undefined && !readEntry(record, 'lessons', lesson.id);
  if (from && isUnread && !isSkip) return { href: from.href, label: text('back') };
  if (lesson && (isUnread || !lesson.core))
    return linkTo(lang, record, path, stepAfter(record, path, lesson.slug, Date.now()));
  const step = nextStep(record, path);
  if (pathname.startsWith(pagePath(lang, 'practice')) && step === path.exam)
    return linkTo(lang, record, path, stepAfter(record, path, 'practice', Date.now()));
  // A run from a shared link earns no credit, so the activity that has just ended may still count as unfinished.
  const isOwnPage = step === path.tour || pathname.startsWith(pagePath(lang, step.slug));
  return linkTo(lang, record, path, isOwnPage ? routeStep(record, path) : step);
}
