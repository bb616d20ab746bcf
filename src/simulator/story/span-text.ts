/** Formats durations for display. */
import type { Lang } from '../../i18n/language.ts';

/** Keeps a number and its unit on one line. */
const NO_BREAK_SPACE = '\u00a0';

/** For example `3.8 s`, `60 s` or `2 min 43 s`, with the language's decimal separator. */
export function spanText(ms: number, lang: Lang): string {
  const seconds = Math.round(ms / 1000);
  if (ms < 10_000 && ms % 1000 !== 0)
    return `${(ms / 1000).toFixed(1).replace('.', lang === 'de' ? ',' : '.')}${NO_BREAK_SPACE}s`;
  if (seconds <= 120) return `${seconds}${NO_BREAK_SPACE}s`;
  const minutes = Math.floor(seconds / 60);
  const parts =
    minutes < 60
      ? [`${minutes} min`, `${seconds % 60} s`]
      : [`${Math.floor(minutes / 60)} h`, `${minutes % 60} min`];
  return parts
    .filter((part) => !part.startsWith('0 '))
    .join(' ')
    .replaceAll(' ', NO_BREAK_SPACE);
}
