/** The URL at which the audience can open a slide's content. */

import type { Lang } from '../i18n/language.ts';
import type { DemoPlayback } from '../widgets/activities/demo/demo-playback.ts';
import { partsInAddress } from '../widgets/ui/frame/address.ts';
import { fragmentTo } from '../widgets/ui/frame/fragment.ts';
import { pagePath } from '../widgets/ui/frame/page-path.ts';
import { publicAddress } from '../widgets/ui/frame/public-address.ts';
import { pollOn } from './audience-poll.ts';
import { QUESTIONS_PAGE } from './slides.ts';

/**
 * Returns the public URL for a slide: the page of the questions while it asks one; its exercise if it has one; for a
 * demo, the sandbox with the current cluster; otherwise its lesson with the current widget settings.
 */
export function audienceUrlOf(slide: string, lang: Lang, demo: DemoPlayback | 'loading' | undefined): string {
  if (pollOn(slide, demo)) return publicAddress(pagePath(lang, QUESTIONS_PAGE));
  const exercise = document.getElementById(slide)?.dataset.exercise;
  if (exercise) return publicAddress(exercise);
  const run = demo === 'loading' ? undefined : demo?.savedRun;
  const lesson = document.getElementById(slide)?.dataset.lesson;
  const path = run ? pagePath(lang, 'sandbox') : (lesson ?? pagePath(lang, ''));
  const fragment = run ? fragmentTo('sandbox', { run }) : lesson ? partsInAddress.peek() : '';
  return publicAddress(path + fragment);
}
