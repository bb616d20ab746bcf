/** Building blocks of the option tables. */
import type { PropertyFormat, Schema } from './property-string.ts';

export const TEXT = { type: 'string' } as const;
export const INTEGER = { type: 'integer' } as const;
export const NUMBER = { type: 'number' } as const;
/** Switches, named after their default. */
export const ON = { type: 'boolean', default: '1' } as const;
export const OFF = { type: 'boolean', default: '0' } as const;
export const REQUIRED_TEXT = { ...TEXT, isRequired: true } as const;

export function integer(minimum: number, maximum?: number): Schema {
  return { ...INTEGER, minimum, maximum };
}

export function oneOf(words: string): Schema {
  return { ...TEXT, choices: words.split(/\s+/) };
}

/** A text in a named format. `noun` completes the error message. */
export function formatted(noun: string, pattern: Pick<RegExp, 'test'>): Schema {
  const error = `value does not look like a valid ${noun}`;
  return { ...TEXT, verify: (text) => (pattern.test(text) ? undefined : error) };
}

export function propertyString(
  properties: PropertyFormat['properties'],
  defaultKey?: string,
  aliases?: PropertyFormat['aliases'],
): Schema & { readonly format: PropertyFormat } {
  return { ...TEXT, format: { properties, defaultKey, aliases } };
}

/** Gives each of the space-separated names the same entry. */
export function each<T>(names: string, entry: T): Readonly<Record<string, T>> {
  return Object.fromEntries(names.split(/\s+/).map((name) => [name, entry]));
}

export const DNS_NAME = formatted('DNS name', {
  test: (name) => name.split('.').every((label) => /^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/i.test(label)),
});
