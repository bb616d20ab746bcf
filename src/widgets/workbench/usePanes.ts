/** Decides which panes of the work area are shown while no web interface is in front. */
import { computed } from '@preact/signals';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { showTab } from './browser.ts';
import type { InputMode } from './input-mode.ts';
import type { PictureView, WorkbenchProps } from './props.ts';
import type { TerminalController } from './terminal/terminal-controller.ts';
import { useChoice } from './useChoice.ts';

export type PaneTab = PictureView | 'terminal';
export type Panes = ReturnType<typeof usePanes>;

export function usePanes(props: WorkbenchProps, terminals: TerminalController, mode: InputMode) {
  const { scene, name, paneKey } = props;
  const [chosenView, setView] = useChoice<PictureView>(props.view === 'pool' ? 'pool' : 'cluster');
  const [pane, setPane] = useChoice(props.pane ?? 'terminal', paneKey);
  const [hasDetails, setDetails] = useChoice(false, paneKey);
  const canCollapse = mode === 'click' && Boolean(props.offersInputMode || props.player);
  const isInUse = useMemo(() => computed(() => terminals.isInUse), [terminals]).value;
  const idleSize = canCollapse && !isInUse ? 'collapsed' : 'normal';
  const [showsDescription, setShowsDescription] = useState(false);
  const [terminalSize, setSize] = useState<'collapsed' | 'normal' | 'large'>(
    pane === 'terminal' ? 'normal' : idleSize,
  );
  const expand = () => setSize((size) => (size === 'collapsed' ? 'normal' : size));
  // The terminal collapses only when a step opens or a tab is chosen, and never because a command has ended.
  useLayoutEffect(() => {
    const hasFocus = document.getElementById(name)?.querySelector('.term-panel:focus-within');
    if (props.pane === 'terminal' || hasFocus) expand();
    else setSize(idleSize);
  }, [canCollapse, props.pane, paneKey]);
  useLayoutEffect(() => void (isInUse && expand()), [isInUse]);
  const choose = (tab: PaneTab): void => {
    showTab(scene, undefined);
    setDetails(false);
    setPane(tab === 'terminal' ? tab : 'cluster');
    setSize(tab === 'terminal' ? 'large' : idleSize);
    if (tab !== 'terminal') setView(tab);
  };
  return {
    view: props.picture ? 'cluster' : chosenView,
    /** The one pane that a phone shows. */
    pane,
    terminalSize,
    hasDetails: hasDetails && !props.conceal,
    setDetails,
    showsDescription,
    toggleDescription(): void {
      setShowsDescription(!showsDescription);
      if (!showsDescription) choose('cluster');
    },
    choose,
    revealTerminal(): void {
      setDetails(false);
      setPane('terminal');
      expand();
    },
  };
}
