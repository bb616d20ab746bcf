/** Parses the Markdown of a slide, with work that stays in proportion to the length of the text. */
import MarkdownIt, { type Token } from 'markdown-it';
import { intern } from '#simulator/kernel/memoize.ts';

/**
 * The maximum number of table cells. The parser fills in missing cells, so a short text could produce a table that
 * takes seconds to parse and lay out.
 */
export const CELLS_MAX = 1000;

class TooManyCells extends RangeError {}

const parser = new MarkdownIt({ html: false, breaks: true });
const parserWithoutTables = new MarkdownIt({ html: false, breaks: true }).disable('table');
// Accept every URL while parsing, so that the builder can explain why one is rejected. The renderer decides which are
// used.
parser.validateLink = () => true;
parserWithoutTables.validateLink = parser.validateLink;
// An address that is shown with a space would end there when it is pasted as text.
parser.normalizeLinkText = (url) =>
  MarkdownIt.prototype.normalizeLinkText.call(parser, url).replace(/\s/g, encodeURIComponent);
parserWithoutTables.normalizeLinkText = parser.normalizeLinkText;

// The parser has no hook inside a table, but every cell passes through its state.
parser.block.State = class extends parser.block.State {
  #cells = 0;

  override push(type: string, tag: string, nesting: -1 | 0 | 1): Token {
    if (type === 'td_open' || type === 'th_open') this.#cells += 1;
    if (this.#cells > CELLS_MAX) throw new TooManyCells();
    return super.push(type, tag, nesting);
  }
};

/** Surrounds each image that is on a line of its own with blank lines, so that it is parsed as a separate figure. */
const withFiguresApart = (source: string) =>
  source.replace(/^(```|~~~)[\s\S]*?^\1|^(?=!\[.*\]\().*\)[ \t]*$/gm, (found, fence) =>
    fence ? found : `\n${found}\n`,
  );

/** Returns the tokens. If the tables have more than `CELLS_MAX` cells in all, they are parsed as text. */
export function parseMarkdown(source: string): { tokens: readonly Token[]; hasLargeTable: boolean } {
  const text = withFiguresApart(source);
  try {
    return { tokens: parser.parse(text, {}), hasLargeTable: false };
  } catch (error) {
    if (!(error instanceof TooManyCells)) throw error;
    return { tokens: parserWithoutTables.parse(text, {}), hasLargeTable: true };
  }
}

/** Decodes a link's URL for display. It is cached, because hundreds of short references can share one long URL. */
export const readableUrl = intern((url) => parser.normalizeLinkText(url));
