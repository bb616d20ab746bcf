/** Builds the URL of a troubleshooting drill. The case number identifies one reproducible variant of a drill. */

import type { Lang } from '#i18n/language.ts';
import { fragmentTo } from './fragment.ts';
import { pagePath } from './page-path.ts';

/** The key under which the URL fragment holds the drill's case number. */
export const DRILL_PART = 'drill';

export function casePath(lang: Lang, number: number): string {
  return `${pagePath(lang, 'drills/ticket')}${fragmentTo(DRILL_PART, { case: String(number) })}`;
}
