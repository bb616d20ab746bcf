/** Parses numbers, durations and sizes typed by the user: `ca. 53`, `3 nodes`, `5 h 59 min`, `2:30`, `24K`. */

import { minuteClockText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { accepted, type Checked, type Range, rangeIssue, refused } from '../issue.ts';
import { numberReadings } from './read-number.ts';
import { unitNamed } from './time-unit.ts';
import {
  convert,
  isSizeUnit,
  isTimeUnit,
  type Quantity,
  roundFloatNoise,
  type Unit,
  unitsNamed,
} from './units.ts';

/** The possible interpretations of a text, the likeliest first. */
type Readings = Checked<readonly Quantity[]>;

const MAX_LENGTH = 400;
const APPROXIMATELY =
  /^(?:[~≈=]|ca\.?|circa|zirka|etwa|rund|ungefähr|about|around|roughly|approx(?:imately|\.)?) ?/i;
const HEX = /^0x[\da-f]{1,8}$/i;
const RATIO = / ?(?::|zu|to) ?1$/;
const CLOCK = /^(\d+):([0-5]\d)(?::([0-5]\d))? ?(\p{L}*)\.?$/u;
/** A number, and everything up to the next number. */
const TERM = /([+-]? ?[.,]?\d[\d.,'’ ]*(?:e[+-]?\d+)?)(\D*)/giy;
const JOINER = /(?:[,+]| und| and) ?$/i;
const MILLISECONDS = /^(?:ms|msec|milliseconds?|millisekunden?)$/i;
const MULTIPLIERS = [
  [/^(?:tsd|tausend|thousand)\b\.? ?/i, 1e3],
  [/^(?:mio|million(?:en|s)?)\b\.? ?/i, 1e6],
  [/^(?:mrd|milliarden?)\b\.? ?/i, 1e9],
] as const;
/** The multipliers `k` and `M`. They do not apply to sizes, where these letters are units. */
const SHORT_MULTIPLIERS = [
  [/^k\b ?/i, 1e3],
  [/^M /, 1e6],
] as const;
const NEXT_SMALLER: Partial<Record<Unit, Unit>> = { h: 'min', min: 's' };

function termReadings(number: string, suffix: string, lang: Lang, wanted: Unit): Readings {
  const values = numberReadings(number, lang);
  if (!values.ok) return values;
  const multipliers = isSizeUnit(wanted) ? MULTIPLIERS : [...MULTIPLIERS, ...SHORT_MULTIPLIERS];
  const [prefix, multiplier] = multipliers.find(([pattern]) => pattern.test(suffix)) ?? ['', 1];
  const word = suffix.replace(prefix, '').replace(/\.$/, '');
  const isMilliseconds = isTimeUnit(wanted) && MILLISECONDS.test(word);
  const factor = isMilliseconds ? multiplier / 1000 : multiplier;
  const units = unitsNamed(isMilliseconds ? 's' : word, wanted);
  if (units.length === 0)
    return refused({ code: isTimeUnit(wanted) ? 'unknown-unit' : 'other-unit', unit: word });
  return accepted(
    values.values.flatMap((value) =>
      units.map((unit) => ({ value: factor === 1 ? value : roundFloatNoise(value * factor), unit })),
    ),
  );
}

/**
 * Interprets clock notation: `2:30` is hours and minutes, or minutes and seconds. A unit typed after it decides
 * which; otherwise both readings are returned, ranked by the field's unit.
 */
function clockReadings([text, first, second, third, word]: RegExpExecArray, wanted: Unit): Readings {
  const value = Number(first) * 60 + Number(second);
  const smaller = word ? NEXT_SMALLER[unitNamed(word) ?? ''] : undefined;
  if (word && (!smaller || (third && smaller === 's'))) return refused({ code: 'not-a-number', text });
  if (third) return accepted([{ value: value * 60 + Number(third), unit: 's' }]);
  const ranked: Unit[] = wanted === 's' || wanted === 'min' ? ['s', 'min'] : ['min', 's'];
  return accepted((smaller ? [smaller] : ranked).map((unit) => ({ value, unit })));
}

/** Adds up a duration of several terms, such as `1 h 30 min` or `2h30`. The result has the unit of the last term. */
function sumReadings(text: string, terms: readonly RegExpExecArray[], lang: Lang): Readings {
  let total: Quantity = { value: 0, unit: 's' };
  for (const [, number = '', suffix = ''] of terms) {
    const implied = suffix === '' && /^[0-5]\d$/.test(number) ? NEXT_SMALLER[total.unit] : undefined;
    const word = implied ?? suffix.replace(JOINER, '').trim();
    const isPlain =
      /^\p{L}+\.?$/u.test(word) && !number.includes('-') && (unitNamed(word) || MILLISECONDS.test(word));
    if (!isPlain) return refused({ code: 'not-a-number', text });
    const read = termReadings(number, word, lang, 's');
    if (!read.ok) return read;
    const [term = total] = read.value;
    total = { value: roundFloatNoise(convert(total, term.unit) + term.value), unit: term.unit };
  }
  return accepted([total]);
}

/** Returns every interpretation of the input for a field with the unit `wanted`, each in the unit that was typed. */
export function quantityReadings(input: string, lang: Lang, wanted: Unit): Readings {
  const text = input
    .replace(/[\u200b\u2060]/g, '')
    .replace(/\s+/g, ' ')
    .trim();
  if (text === '' || text === '%') return refused({ code: 'empty' });
  if (text.length > MAX_LENGTH) return refused({ code: 'not-a-number', text: `${text.slice(0, 20)}…` });
  const bare = text
    .replace(APPROXIMATELY, '')
    .replace(/[−–]/g, '-')
    .replace(wanted === '' ? RATIO : '', '');
  if (HEX.test(bare)) return accepted([{ value: Number(bare), unit: wanted }]);
  const terms = [...bare.matchAll(TERM)];
  const [, number, suffix = ''] = terms[0] ?? [];
  if (isTimeUnit(wanted)) {
    const clock = CLOCK.exec(bare);
    if (clock) return clockReadings(clock, wanted);
    if (terms.length > 1) return sumReadings(text, terms, lang);
    if (suffix.trim() === 'M') return refused({ code: 'ambiguous-unit' });
  }
  if (number === undefined || terms.length > 1) return refused({ code: 'not-a-number', text });
  return termReadings(number, suffix.trim(), lang, wanted);
}

/**
 * The likeliest reading within `range`, which is given in the unit that `measure` returns. Refuses `3:20` if both
 * hours and minutes fit, because neither is likelier.
 */
export function chooseReading(
  readings: Readings,
  range: Range,
  measure: (reading: Quantity) => number,
): Checked<Quantity> {
  if (!readings.ok) return readings;
  const issues = readings.value.map((reading) => rangeIssue(measure(reading), range));
  const [chosen, other] = readings.value.filter((_, at) => !issues[at]);
  if (chosen?.value && other && isTimeUnit(other.unit) && other.unit !== chosen.unit)
    return refused({ code: 'ambiguous-clock', text: minuteClockText(chosen.value) });
  return chosen ? accepted(chosen) : refused(issues[0] ?? { code: 'empty' });
}

/** Reads a value and converts it to `unit`, the unit of `range`. */
export function readQuantity(text: string, lang: Lang, unit: Unit, range: Range = {}): Checked<number> {
  const read = chooseReading(quantityReadings(text, lang, unit), range, (reading) => convert(reading, unit));
  return read.ok ? accepted(convert(read.value, unit)) : read;
}
