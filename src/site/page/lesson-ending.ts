/** Reads from a lesson's MDX how it ends. */

/** A `<Summary />` with nothing but slides after it, and the labs directly before it. */
const ENDING = /((?:^<(?:Paper)?Lab id="[^"]+"\s*\/>\s*)*)^<Summary\s*\/>\s*(?:<Slide\b|(?![\s\S]))/m;

export interface LessonEnding {
  /** The labs that are offered as links beside the way on. Any other lab of the lesson is a card in the text. */
  readonly labs: readonly string[];
}

/** Undefined if the text goes on after `<Summary />` or has none. The page's footer then shows the way on. */
export function lessonEnding(source = ''): LessonEnding | undefined {
  const labs = ENDING.exec(source)?.[1];
  if (labs === undefined) return undefined;
  return { labs: [...labs.matchAll(/id="([^"]+)"/g)].map(([, id = '']) => id) };
}
