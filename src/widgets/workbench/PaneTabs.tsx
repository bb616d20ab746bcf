/** The tabs that precede those of the web interfaces: Cluster, Pool and Terminal. */

import { useLang } from '../ui/frame/lang.ts';
import type { WorkbenchProps } from './props.ts';
import { workbenchTexts } from './texts.ts';
import type { Panes, PaneTab } from './usePanes.ts';

interface Props extends Pick<WorkbenchProps, 'picture'> {
  readonly panes: Panes;
  /** False while a web interface is in front. */
  readonly isActive: boolean;
}

export function PaneTabs({ picture, panes, isActive }: Props) {
  const lang = useLang();
  const tabs: readonly PaneTab[] = picture ? ['cluster', 'terminal'] : ['cluster', 'pool', 'terminal'];
  const buttons = (isTerminalAlone: boolean) =>
    tabs.map((tab) => (
      <button
        key={tab}
        type="button"
        aria-pressed={isActive && tab === (isTerminalAlone ? 'terminal' : panes.view)}
        onClick={() => panes.choose(tab)}
      >
        {workbenchTexts(lang)(`view.${tab}`)}
      </button>
    ));
  // A phone has no room for both panes, so its pressed tab can differ. The style sheet shows one of the two sets.
  return (
    <>
      <span class="wb-view-tabs">{buttons(panes.terminalSize === 'large')}</span>
      <span class="wb-pane-tabs">{buttons(panes.pane === 'terminal')}</span>
    </>
  );
}
