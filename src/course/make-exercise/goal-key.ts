/** Identifies a goal by its check, so that its wording stays with it when the trainer selects other goals. */
import { isObject } from '../base/json.ts';
import type { WrittenCheck } from '../exercise/check.ts';

const withSortedKeys = (_: string, value: unknown): unknown =>
  isObject(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1)))
    : value;

/** Ignores the goal's id and the order of fields, which both differ between an offer and the file written from it. */
export function goalKey({ id: _, ...check }: WrittenCheck): string {
  return JSON.stringify(check, withSortedKeys);
}
