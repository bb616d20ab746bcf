import type { Fields } from '../frame/fragment.ts';

/** The field's value if it is one of `allowed`, otherwise null. */
export function numberIn(fields: Fields, name: string, allowed: readonly number[]): number | null {
  return allowed.find((value) => String(value) === fields[name]) ?? null;
}

export function flagIn(fields: Fields, name: string): boolean | null {
  const value = numberIn(fields, name, [0, 1]);
  return value === null ? null : value === 1;
}

export const flagToken = (isOn: boolean): string => (isOn ? '1' : '0');

/** 0, 1, … count − 1. */
export const indices = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at);
