/** Estimates the time for a lesson from its MDX source. Slides, folds and the lab are not included. */

const WORDS_PER_MINUTE = 150;
export const MINUTES_PER_QUESTION = 0.75;
const MINUTES_PER_WIDGET = 2;
const MINUTES_PER_SMALL_FIGURE = 0.5;
const MINUTES_PER_COMMAND = 0.25;

const OPTIONAL = /^<(Slide|InDepth)\b[\s\S]*?^<\/\1>/gm;
/** The content of a figure opens only under "More controls". */
const MORE_CONTROLS = /^(<(\w+Figure)\b[^>]*[^/])>$[\s\S]*?^<\/\2>/gm;
const TRANSCRIPT = /^<Session\b[\s\S]*?\/>$/gm;
const EMPTY_ELEMENT = /^<([A-Z]\w*)\b[^>]*\/>$/gm;
/** Self-closing MDX components that do not count as widgets in the estimate. */
const NOT_WIDGETS = /^(?:Check|Command|KeyPoint|Lab|PaperLab|Summary|Value)$/;
/** Small figures have one control and are named like `QuorumFigure`. */
const SMALL_FIGURE = /Figure$/;

export function readingMinutes(source: string): number {
  const main = source
    .replace(OPTIONAL, '')
    .replace(MORE_CONTROLS, '$1 />')
    .replace(/^import .*/gm, '');
  const commands = (main.match(TRANSCRIPT) ?? []).join('').match(/\w# /g)?.length ?? 0;
  const text = main.replace(TRANSCRIPT, '');
  const names = [...text.matchAll(EMPTY_ELEMENT)].map(([, name = '']) => name);
  const words = text.replace(/<[^>]*>/g, ' ').match(/\S*[\p{L}\p{N}]\S*/gu)?.length ?? 0;
  return Math.ceil(
    words / WORDS_PER_MINUTE +
      commands * MINUTES_PER_COMMAND +
      names.filter((name) => name === 'Check').length * MINUTES_PER_QUESTION +
      names.filter((name) => SMALL_FIGURE.test(name)).length * MINUTES_PER_SMALL_FIGURE +
      names.filter((name) => !NOT_WIDGETS.test(name) && !SMALL_FIGURE.test(name)).length * MINUTES_PER_WIDGET,
  );
}
