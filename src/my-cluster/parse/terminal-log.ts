/** Turns a terminal's log, as PuTTY or `script` writes it, into the text that the screen showed. */

const ESCAPE = '\u001B';
const BELL = '\u0007';
/** Matches what viewers and ticket systems show in place of the escape character. */
const ESCAPE_SIGN = /(?:\^\[|\u241B|\uFFFD|←|\bESC)(?=\[[\d;?]{0,20}[a-zA-Z@~]|\][0-2];)/g;
/** Matches sequences that are still unmistakable after their escape character was dropped. */
const BARE_SEQUENCE = new RegExp(
  String.raw`(?<!${ESCAPE})\[(?:\?\d{1,4}[hl]|\d\d?(?:;\d{1,3}){0,5}m(?!\])|20[01]~)`,
  'g',
);
/** Matches a window title that has lost the bell at its end, and so runs into the prompt. */
const BARE_TITLE = new RegExp(
  String.raw`${ESCAPE}?\][0-2];([\w.-]{1,40}@[\w.-]{1,64})[^\p{Cc}@]{0,120}?(?=\1)`,
  'gu',
);
const CONTROL_SIGNS: Readonly<Record<string, string>> = { G: BELL, H: '\b', M: '\r', '\u2407': BELL };
const HAS_CONTROLS = /[^\P{Cc}\t]/u;
const TOKEN = new RegExp(
  [
    String.raw`${ESCAPE}\[(?<numbers>[\d;:?<=>]{0,40})[ -/]?(?<action>[@-~])`,
    // Window titles, hyperlinks and other strings.
    String.raw`${ESCAPE}[\]P_^k][^${ESCAPE}${BELL}]{0,2000}(?:${BELL}|${ESCAPE}\\)`,
    `${ESCAPE}[ -/]?[0-~]`,
    String.raw`(?<text>[\P{Cc}\t]{1,2000})`,
    String.raw`\p{Cc}`,
  ].join('|'),
  'gu',
);
/** The length up to which a line can be edited, which keeps the time linear. */
const EDITABLE_MAX = 2000;
const TERMINAL_WIDTH_MIN = 40;
const PADDING_MAX = 80;

interface Row {
  readonly cells: string[];
  column: number;
}

function moveTo(row: Row, column: number): void {
  row.column = Math.max(0, Math.min(column, row.cells.length + PADDING_MAX));
}

function write(row: Row, text: string): void {
  while (row.cells.length < row.column) row.cells.push(' ');
  for (const character of text) row.cells[row.column++] = character;
}

/** Applies a sequence that moves the cursor within the row, or erases or inserts characters. */
function edit(row: Row, action: string, number: number): void {
  const { cells, column } = row;
  const count = Math.max(number, 1);
  if (cells.length > EDITABLE_MAX) return;
  if (action === 'C') moveTo(row, column + count);
  else if (action === 'D') moveTo(row, column - count);
  else if (action === 'G') moveTo(row, count - 1);
  else if (action === 'P') cells.splice(column, count);
  else if (action === '@') cells.splice(column, 0, ...' '.repeat(Math.min(count, PADDING_MAX)));
  else if (action === 'X') cells.fill(' ', column, column + count);
  else if (action === 'K' && number === 1) cells.fill(' ', 0, column + 1);
  else if (action === 'K') cells.splice(number === 2 ? 0 : column);
}

/**
 * Decides what the text after a carriage return does to the row. It starts a new line unless it clearly redraws the
 * row, so that no output is erased.
 */
function effectOfReturn({ cells }: Row, text: string): 'overwrites' | 'continues' | 'breaks' {
  if (cells.length > EDITABLE_MAX) return 'breaks';
  const shown = cells.join('');
  if (shown.trim() === '' || text.trim() === '') return 'overwrites';
  const [word = ''] = shown.split(' ');
  const isPrompt = /@.*[#$] /.test(shown.slice(0, PADDING_MAX));
  if (isPrompt && text.startsWith(word)) return 'overwrites';
  if (/^\D*\d+ ?%\D*$/.test(shown) && text.startsWith(word)) return 'overwrites';
  if (/^\((?:failed )?reverse-i-search|^--More--/.test(shown) || text.startsWith('(reverse-i-search'))
    return 'overwrites';
  // At the right edge of the window, bash prints a space and returns.
  return isPrompt && shown.endsWith(' ') && shown.length > TERMINAL_WIDTH_MIN ? 'continues' : 'breaks';
}

function render(line: string): string {
  const finished: string[] = [];
  const row: Row = { cells: [], column: 0 };
  let hasReturned = false;
  const startRow = () => {
    const shown = row.cells.splice(0).join('');
    if (shown.trim() !== '') finished.push(shown);
    row.column = 0;
  };
  for (const { 0: token, groups: { numbers = '', action, text } = {} } of line.matchAll(TOKEN)) {
    if (text !== undefined) {
      const effect = hasReturned ? effectOfReturn(row, text) : undefined;
      if (effect === 'breaks') startRow();
      else if (effect === 'continues') row.column = row.cells.length - 1;
      write(row, text);
    } else if (token === '\r') row.column = 0;
    else if (token === '\b') moveTo(row, row.column - 1);
    else if (action !== undefined && 'BEHdf'.includes(action)) startRow();
    else if (action !== undefined) edit(row, action, Number.parseInt(numbers, 10) || 0);
    hasReturned = token === '\r' || (hasReturned && text === undefined && row.column === 0);
  }
  return [...finished, row.cells.join('')].join('\n');
}

/** Returns the text without control characters other than tabs and line feeds. */
export function screenText(log: string): string {
  const hasSigns = /\^\[[[\]]|\u241B|\^M\n/.test(log);
  const text = log
    .replace(ESCAPE_SIGN, ESCAPE)
    .replace(/\^[GHM]|\u2407/g, (sign) => (hasSigns && CONTROL_SIGNS[sign.slice(-1)]) || sign)
    .replace(BARE_SEQUENCE, '')
    .replace(BARE_TITLE, '')
    .replace(/\r{1,3}\n/g, '\n');
  const count = (pattern: RegExp) => text.match(pattern)?.length ?? 0;
  const endsLinesWithReturn = !text.includes(ESCAPE) && count(/\r/g) > 3 * count(/\n/g);
  return text
    .split(endsLinesWithReturn ? /[\r\n]/ : '\n')
    .map((line) => (HAS_CONTROLS.test(line) ? render(line) : line))
    .join('\n');
}
