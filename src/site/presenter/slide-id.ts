/** The id of a slide in URLs. */

/** `slide-6` for slides of the talk, `slide-l2-3` for those that a lesson adds. */
export function slideId(n: number | string | undefined, lesson: string): string {
  const name = n === undefined ? lesson.toLowerCase().replace('.', '-') : String(n).replace('–', '-');
  return `slide-${name}`;
}
