import { useLayoutEffect } from 'preact/hooks';
import { showTab } from '../browser.ts';
import { focusTerminal } from '../focus.ts';
import type { WorkbenchProps } from '../props.ts';
import { terminalControllerOf } from '../terminal/terminal-controller.ts';

/** Handles clicks on a `CommandLine` in the workbench, or in the written solutions below one that fills the page. */
export function useInsertCommand({ scene, name, layout }: WorkbenchProps, revealTerminal: () => void): void {
  useLayoutEffect(() => {
    const insert = ({ target }: Event) => {
      const button = target instanceof Element ? target.closest<HTMLElement>('[data-insert]') : null;
      if (!button || (layout !== 'page' && button.closest('[data-workbench]')?.id !== name)) return;
      terminalControllerOf(scene, []).propose(button.dataset.host ?? '', button.dataset.insert ?? '');
      showTab(scene, undefined);
      revealTerminal();
      focusTerminal();
    };
    document.addEventListener('click', insert);
    return () => document.removeEventListener('click', insert);
  }, [scene, name, layout]);
}
