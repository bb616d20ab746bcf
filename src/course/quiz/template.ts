/** A template computes the values that fill the `{placeholders}` of a question in `content/quizzes`. */

import { formatNumber, significant } from '#availability/notation/format-number.ts';
import { isLang, type Translated } from '#i18n/language.ts';
import { ownValue, replacePlaceholders } from '#i18n/placeholders.ts';
import { textSeed } from '#simulator/kernel/random.ts';
import { shuffledIndexes } from './shuffle.ts';

export type Values = Readonly<Record<string, number | string | boolean | Translated>>;

/** Picks a list item by seed. The variants of a question go through the whole list before an item repeats. */
export type Pick = <Items extends readonly [unknown, ...unknown[]]>(items: Items) => Items[number];

export interface Template {
  readonly variants: number;
  readonly compute: (pick: Pick) => Values;
}

export function template(variants: number, compute: Template['compute']): Template {
  return { variants, compute };
}

export function valuesOf(id: string, { compute }: Template, variant: number): Values {
  let draws = 0;
  return compute((items) => {
    const order = shuffledIndexes(items.length, textSeed(`${id} ${draws++}`));
    return items[order[variant % items.length] ?? 0] ?? items[0];
  });
}

/**
 * Fills the placeholders in a question's data. In a text under `de` or `en`, a number is formatted for that language.
 * Any other field that is just one placeholder takes the value itself.
 * @throws RangeError when the template has no value for a placeholder.
 */
export function fill(data: unknown, values: Values, field = ''): unknown {
  if (Array.isArray(data)) return data.map((item) => fill(item, values));
  if (typeof data === 'object' && data !== null)
    return Object.fromEntries(Object.entries(data).map(([key, item]) => [key, fill(item, values, key)]));
  if (typeof data !== 'string') return data;
  const lookUp = (name: string) => {
    const value = ownValue(values, name);
    if (value === undefined) throw new RangeError(`the template computes no value {${name}}`);
    return value;
  };
  if (!isLang(field)) return /^\{\w+\}$/.test(data) ? lookUp(data.slice(1, -1)) : data;
  return replacePlaceholders(data, (name) => {
    const value = lookUp(name);
    if (typeof value === 'number') return formatNumber(value, field, significant(10));
    return typeof value === 'object' ? value[field] : String(value);
  });
}
