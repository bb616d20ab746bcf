/** The id of a slide in URLs. */

/** Builds the id from the slide's number in the talk (`slide-6`) or, if it has none, from its lesson (`slide-l2-3`). */
export function slideId(n: number | string | undefined, lesson: string): string {
  const name = n === undefined ? lesson.toLowerCase().replace('.', '-') : String(n).replace('–', '-');
  return `slide-${name}`;
}
