/** The address of a drill's case. */

import type { Lang } from '../../../i18n/texts.ts';
import { fragmentTo } from './fragment.ts';
import { pagePath } from './page-path.ts';

/** The drill's part of the address. */
export const PART = 'drill';

export function casePath(lang: Lang, number: number): string {
  return `${pagePath(lang, 'drills/ticket')}${fragmentTo(PART, { case: String(number) })}`;
}
