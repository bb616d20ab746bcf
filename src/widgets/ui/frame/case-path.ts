/** The URL of a drill's case. */

import type { Lang } from '../../../i18n/language.ts';
import { fragmentTo } from './fragment.ts';
import { pagePath } from './page-path.ts';

/** The name of the drill's part of the URL fragment. */
export const DRILL_PART = 'drill';

export function casePath(lang: Lang, number: number): string {
  return `${pagePath(lang, 'drills/ticket')}${fragmentTo(DRILL_PART, { case: String(number) })}`;
}
