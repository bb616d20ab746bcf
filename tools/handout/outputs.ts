/** Runs in the browser: scales terminal output to the page width, because paper cannot scroll. */
export function fitOutputs(): void {
  /**
   * The maximum number of lines in a transcript that is kept on one page (about half a page). A longer one may break
   * between two commands.
   */
  const LINES_MAX = 30;
  /**
   * The number of columns that fit at the smallest font size. Longer lines wrap, and are ignored when the font size
   * is chosen.
   */
  const COLUMNS_MAX = 120;
  for (const output of document.querySelectorAll<HTMLElement>('.session-output')) {
    const lengths = (output.textContent ?? '').split('\n').map(({ length }) => length);
    const columns = Math.max(...lengths.filter((length) => length <= COLUMNS_MAX));
    output.style.setProperty('--columns', String(columns));
  }
  for (const session of document.querySelectorAll('.session')) {
    const outputs = [...session.querySelectorAll('.session-output')];
    const lines = outputs.reduce((sum, { textContent }) => sum + (textContent ?? '').split('\n').length, 0);
    session.classList.toggle('session-long', lines + 2 * session.children.length > LINES_MAX);
  }
}
