/** The units that a field or a question can ask for, and the words people type for them. */
import { hoursOf, type TimeUnit, timeUnits, unitNamed } from './time-unit.ts';

const BINARY = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'] as const;
const DECIMAL = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'] as const;
const PREFIXES = ['', 'k', 'm', 'g', 't', 'p'];

/** A unit of time or size, or per cent. The empty string is for counts and factors. */
export type Unit = TimeUnit | (typeof BINARY)[number] | (typeof DECIMAL)[number] | '%' | '';

export interface Quantity {
  readonly value: number;
  readonly unit: Unit;
}

const BYTES: ReadonlyMap<Unit, number> = new Map([
  ...BINARY.map((unit, power) => [unit, 1024 ** power] as const),
  ...DECIMAL.map((unit, power) => [unit, 1000 ** power] as const),
]);

export const PERCENT = /^(?:%|prozent|per ?cent)$/i;
const SIZE = /^(?:(ki|mi|gi|ti|pi|kibi|mebi|gibi|tebi|pebi)|([kmgtp]|kilo|mega|giga|tera|peta))?(b|bytes?)?$/;
/** Matches a counted noun (`nodes`, `Stimmen`) or a multiplication sign. */
const NOUN = /^(?:[x×]|-?\p{L}{2}[\p{L} -]*)$/iu;

export function isTimeUnit(unit: Unit): unit is TimeUnit {
  return timeUnits.some((candidate) => candidate === unit);
}

export function isSizeUnit(unit: Unit): boolean {
  return BYTES.has(unit);
}

/** Returns the decimal unit that corresponds to a binary one (`kB` for `KiB`), or undefined for any other unit. */
export function decimalCounterpart(unit: Unit): Unit | undefined {
  return DECIMAL.find((_, power) => power > 0 && BINARY[power] === unit);
}

/**
 * Returns the size units that a word can mean, the likeliest first. A lone `K` or `T` is binary, as ZFS prints it,
 * but in a field with a decimal unit the decimal meaning comes first.
 */
function sizeUnits(word: string, wanted: Unit): readonly Unit[] {
  const match = SIZE.exec(word.toLowerCase());
  if (!match) return [];
  const [, binaryPrefix, prefix, bytes] = match;
  const power = PREFIXES.indexOf((binaryPrefix ?? prefix ?? '').charAt(0));
  const binary = BINARY.slice(power, power + 1);
  const decimal = DECIMAL.slice(power, power + 1);
  if (binaryPrefix) return binary;
  if (bytes) return decimal;
  return decimalCounterpart(wanted) ? binary : [...decimal, ...binary];
}

/**
 * Returns the units that a word can mean in a field with the unit `wanted`, the likeliest first. Empty if none fits.
 */
export function unitsNamed(word: string, wanted: Unit): readonly Unit[] {
  if (word === '') return [wanted];
  if (wanted === '%') return PERCENT.test(word) ? ['%'] : [];
  if (isSizeUnit(wanted)) return sizeUnits(word, wanted);
  const time = unitNamed(word);
  if (isTimeUnit(wanted)) return time ? [time] : [];
  const isUnit = time !== undefined || word === 'ms' || PERCENT.test(word) || SIZE.test(word.toLowerCase());
  return NOUN.test(word) && !isUnit ? [''] : [];
}

/** Removes the noise of binary fractions from a computed value. */
export function roundFloatNoise(value: number): number {
  return Number(value.toPrecision(15));
}

/** Converts a quantity to another unit of the same kind. */
export function convert({ value, unit }: Quantity, to: Unit): number {
  if (unit === to) return value;
  if (isTimeUnit(unit) && isTimeUnit(to))
    return roundFloatNoise(hoursOf({ value, unit }) / hoursOf({ value: 1, unit: to }));
  return roundFloatNoise((value * (BYTES.get(unit) ?? 1)) / (BYTES.get(to) ?? 1));
}
