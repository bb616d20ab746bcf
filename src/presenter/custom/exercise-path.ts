import type { Lang } from '#i18n/language.ts';
import { exerciseLink } from '#widgets/activities/shared-exercise/link-and-messages.ts';
import { casePath } from '#widgets/ui/frame/case-path.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import type { ExerciseTarget } from './deck.ts';

/** Returns the URL at which the audience opens the exercise, without the origin. */
export function exercisePath(lang: Lang, target: ExerciseTarget): string {
  if (target.kind === 'lab') return pagePath(lang, target.page);
  return target.kind === 'drill' ? casePath(lang, target.case) : exerciseLink(lang, target.file);
}
