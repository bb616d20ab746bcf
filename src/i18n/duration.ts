/** Formats elapsed time for the interface. It avoids `Intl`, whose first use would delay a page. */
import { type Lang, noBreakSpace, separators, type Translated } from './language.ts';

const SECONDS_PER = { h: 3600, min: 60, s: 1 } as const;
type DurationUnit = keyof typeof SECONDS_PER;

/**
 * `45 s`, `5 min 20 s` or `2 h`. Rounds to whole seconds and splits them into `units`, given from large to small.
 * Parts that are zero are omitted, and so is any remainder below the last unit.
 */
export function durationText(seconds: number, units: readonly DurationUnit[] = ['h', 'min', 's']): string {
  let rest = Math.round(seconds);
  const parts = units.flatMap((unit) => {
    const count = Math.trunc(rest / SECONDS_PER[unit]);
    rest %= SECONDS_PER[unit];
    return count ? [count, unit] : [];
  });
  return (parts.length > 0 ? parts : [0, units.at(-1)]).join(noBreakSpace);
}

/** `163 s`, for figures that the reader adds up. */
export function secondsText(seconds: number): string {
  return durationText(seconds, ['s']);
}

/**
 * A measured time, with a precision that suits its length: `3.8 s`, `2 min 43 s` or `1 h 5 min`. Up to 120 s it stays in
 * seconds, like the watchdog and lock timeouts that it is compared with.
 */
export function spanText(ms: number, lang: Lang): string {
  if (ms < 10_000 && ms % 1000 !== 0)
    return `${(ms / 1000).toFixed(1).replace('.', separators[lang].decimal)}${noBreakSpace}s`;
  const seconds = Math.round(ms / 1000);
  if (seconds <= 120) return secondsText(seconds);
  return durationText(seconds, seconds < 3600 ? ['min', 's'] : ['h', 'min']);
}

/** `3:07` or `90:00`, from whole seconds. */
export function minuteClockText(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** `03:07`, and `1:03:07` from an hour on. Rounds down to whole seconds. */
export function clockText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const rest = minuteClockText(seconds % 3600).padStart(5, '0');
  return seconds < 3600 ? rest : `${Math.floor(seconds / 3600)}:${rest}`;
}

/** English readers do not know “a” for years. */
const YEAR_SYMBOL: Translated = { de: 'a', en: 'yr' };

/** The symbol that a language uses for a unit. Only that of the year differs. */
export function unitSymbol(unit: string, lang: Lang): string {
  return unit === 'a' ? YEAR_SYMBOL[lang] : unit;
}
