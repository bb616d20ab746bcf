/** Loads the style sheets that a lesson needs only for its terminal. `build/page-styles.ts` marks their links. */

/** The `rel` of such a link. Browsers ignore it. */
export const TERMINAL_STYLES = 'terminal-styles';

/** Resolves when each sheet has loaded or failed. `failed-scripts.ts` repeats failed ones along with the scripts. */
export async function loadTerminalStyles(): Promise<void> {
  const load = (link: HTMLLinkElement): Promise<void> =>
    new Promise((resolve) => {
      const finish = (): void => {
        link.removeAttribute('data-loading');
        resolve();
      };
      for (const type of ['load', 'error']) link.addEventListener(type, finish);
      link.toggleAttribute('data-loading', true);
      if (link.rel === TERMINAL_STYLES) link.rel = 'stylesheet';
    });
  const links = document.querySelectorAll<HTMLLinkElement>(
    `link:is([rel=${TERMINAL_STYLES}], [data-loading])`,
  );
  await Promise.all([...links].map(load));
}
