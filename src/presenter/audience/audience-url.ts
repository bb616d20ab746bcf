/** The URL at which the audience can open a slide's content. */

import type { Lang } from '#i18n/language.ts';
import type { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { partsInAddress } from '#widgets/ui/frame/address.ts';
import { fragmentTo } from '#widgets/ui/frame/fragment.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { publicAddress } from '#widgets/ui/frame/public-address.ts';
import { QUESTIONS_PAGE } from '../slides.ts';
import { questionOn } from './audience-poll.ts';

/**
 * Returns the public URL for a slide: its question while it asks one; its exercise if it has one; for a
 * demo, the sandbox with the current cluster; otherwise its lesson with the current widget settings.
 */
export function audienceUrlOf(slide: string, lang: Lang, demo: DemoPlayback | 'loading' | undefined): string {
  const asked = questionOn(slide, demo)?.question;
  const question = asked ? `#${asked}` : document.getElementById(slide)?.dataset.ownQuestion;
  if (question) return publicAddress(pagePath(lang, QUESTIONS_PAGE) + question);
  const exercise = document.getElementById(slide)?.dataset.exercise;
  if (exercise) return publicAddress(exercise);
  const run = demo === 'loading' ? undefined : demo?.savedRun;
  const lesson = document.getElementById(slide)?.dataset.lesson;
  const path = run ? pagePath(lang, 'sandbox') : (lesson ?? pagePath(lang, ''));
  const fragment = run ? fragmentTo('sandbox', { run }) : lesson ? partsInAddress.peek() : '';
  return publicAddress(path + fragment);
}
