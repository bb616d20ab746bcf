/** Grades a typed number. Accepts either decimal separator and an optional unit of the same dimension. */

import { quantityReadings } from '#availability/notation/quantity.ts';
import { convert, decimalCounterpart, isSizeUnit } from '#availability/notation/units.ts';
import type { Lang } from '#i18n/language.ts';
import type { AnswerUnit } from './unit.ts';

export interface ExpectedNumber {
  readonly value: number;
  /** Largest accepted distance from the value, in its unit. */
  readonly tolerance: number;
  /** The unit of the value, or '' for a bare number. */
  readonly unit: AnswerUnit | '';
}

export type NumberVerdict = 'right' | 'wrong' | 'not-a-number' | 'other-unit' | 'ambiguous-unit';

/** Relative allowance for floating-point error, so that an answer exactly at the tolerance limit counts. */
const SLACK = 1e-9;

/** A number with a unit letter, such as `2.45K`. Captures the digits before and after the separator, and the letter. */
const ZFS_NUMBER = /^(\d+)(?:[.,](\d+))?([KMGTP])$/;

/** Whether the text is the count or size as ZFS prints it, in three digits and powers of 1024: `2.45K` for 2509. */
function isAsZfsPrints(typed: string, { value, unit }: ExpectedNumber): boolean {
  const exact = isSizeUnit(unit) ? Math.round(convert({ value, unit }, 'B')) : value;
  if ((unit !== '' && !isSizeUnit(unit)) || !Number.isSafeInteger(exact) || exact < 1024) return false;
  const [, whole, decimals = '', letter] = ZFS_NUMBER.exec(typed.replace(/\s/g, '').toUpperCase()) ?? [];
  if (!whole || !letter) return false;
  const digits = whole + decimals;
  const lastDigit = 1024 ** ('KMGTP'.indexOf(letter) + 1) / 10 ** decimals.length;
  // ZFS prints fewer digits only for an exact multiple.
  return Math.abs(Number(digits) * lastDigit - exact) <= (digits.length < 3 ? 0 : lastDigit / 2);
}

/** Grades the typed text. An ambiguous number (`26.280`) is right if either interpretation is. */
export function gradeNumber(typed: string, expected: ExpectedNumber, lang: Lang): NumberVerdict {
  const { value, tolerance, unit } = expected;
  if (isAsZfsPrints(typed, expected)) return 'right';
  const readings = quantityReadings(typed, lang, unit);
  if (!readings.ok) {
    const { code } = readings.issue;
    if (code === 'ambiguous-unit') return code;
    return code === 'unknown-unit' || code === 'other-unit' ? 'other-unit' : 'not-a-number';
  }
  const reach = tolerance + Math.abs(value) * SLACK;
  if (readings.value.some((reading) => Math.abs(convert(reading, unit) - value) <= reach)) return 'right';
  // Many people write KB for KiB: ask instead of marking it wrong.
  return readings.value.some((reading) => reading.unit === decimalCounterpart(unit))
    ? 'ambiguous-unit'
    : 'wrong';
}

/** Whether a wrong number is above the expected one. Of an ambiguous number, the closer reading counts. */
export function isTooHigh(typed: string, { value, unit }: ExpectedNumber, lang: Lang): boolean {
  const readings = quantityReadings(typed, lang, unit);
  const errors = readings.ok ? readings.value.map((reading) => convert(reading, unit) - value) : [];
  return (errors.sort((one, other) => Math.abs(one) - Math.abs(other))[0] ?? 0) > 0;
}
