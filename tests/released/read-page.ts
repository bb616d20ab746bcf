/** Reads a page for the comparison with a sample. `readText` and `readSettings` run in a browser or in a unit test's DOM. */

export const squeeze = (text: string) => text.replace(/\s/g, '');

/**
 * The page's text, each table row as one line, the terminal's text, what was entered, and the names that only a screen
 * reader gets.
 */
export function readText(): string {
  const all = <Found extends HTMLElement>(selector: string) => [
    ...document.querySelectorAll<Found>(selector),
  ];
  const nameOf = (one: HTMLInputElement) => one.getAttribute('aria-label') ?? one.labels?.[0]?.textContent;
  return [
    document.body.innerText,
    ...all('tr')
      .filter((row) => row.checkVisibility?.() ?? true)
      .map((row) => row.innerText.replaceAll('\n', ' ')),
    document.querySelector('[data-pane=terminal]')?.textContent,
    ...all('[aria-label]').map((element) => element.getAttribute('aria-label')),
    ...all<HTMLImageElement>('img').map(({ alt }) => alt),
    ...all<HTMLInputElement>('input, textarea').map(({ value }) => value),
    // The samples quote options and boxes as Playwright's accessibility tree prints them.
    ...all('option:checked').map((one) => `"${one.textContent}" [selected]`),
    ...all<HTMLInputElement>('input:checked, [type=checkbox]').map(
      (one) => `${one.type} "${nameOf(one)}"${one.checked ? ' [checked]' : ''}`,
    ),
    ...all('[aria-pressed=true], [aria-current=true]').map((one) => `chosen: ${one.textContent}`),
  ]
    .join('\n')
    .replace(/[^\S\n]+/g, ' ');
}

/** The values of all fields, and the labels of whatever is switched on, without white space. */
export function readSettings(): string[] {
  return [...document.querySelectorAll<HTMLInputElement>('input, select, textarea, [aria-pressed=true]')]
    .flatMap((control) => {
      // The samples have an answer's digit key and text, without the verdict that its card adds.
      const answer = control.closest('.answer-card')?.querySelector('.answer-text')?.textContent;
      if (control.checked && answer) return [control.value, `${control.dataset.digit ?? ''}${answer}`];
      if (control.matches('[type=radio], [type=checkbox]'))
        return control.checked ? [control.value, control.labels?.[0]?.textContent] : [];
      if (control.matches('[aria-pressed]')) return [control.textContent, control.ariaLabel];
      return [control.value, control.ariaValueText, control.querySelector(':checked')?.textContent];
    })
    .flatMap((setting) => setting?.replace(/\s/g, '') || []);
}

/** Labels that their samples name differently: two answers of "A node is down", and a part, which has no number. */
const REWORDED_LABELS: Readonly<Record<string, string>> = {
  'Without quorum': 'No quorum or Quorate: No',
  'With HA': 'started, fence or recovery, on the failed node',
  '3. ZFS': 'ZFS',
};

/** A sample's settings as `readSettings` returns them. */
export const wantedSettings = (settings: readonly string[] = []) =>
  settings.map((one) => squeeze(REWORDED_LABELS[one] ?? one));
