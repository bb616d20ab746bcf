/**
 * The workbench pane that shows the web interface of the node `front`, whose browser tab is active. Its Shell page is
 * the workbench's terminal.
 */
import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { tabOf } from '#course/web-interface/browser.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { browserOf } from '../browser.ts';
import { focusTerminal } from '../focus.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import type { OutputOptions } from '../terminal/line-style.ts';
import type { TerminalController } from '../terminal/terminal-controller.ts';
import { HighlightContext } from '../web-interface/highlight.ts';
import WebInterface from '../web-interface/WebInterface.tsx';

interface Props extends OutputOptions {
  readonly scene: ClusterScene;
  readonly front: string;
  readonly terminals: TerminalController;
  /** Renders the terminal with a tab for each host in `tabs`, and with the host `shown` active. */
  readonly terminal: (tabs: readonly string[], shown: string) => ComponentChildren;
}

/** Shows the terminal of the node selected in the resource tree, whichever node serves the web interface. */
function NodeShell({ scene, front, terminals, terminal }: Props) {
  const selected = useMemo(
    () => computed(() => tabOf(browserOf(scene).state.value, front).resource),
    [scene, front],
  );
  const node = /^node\/(.+)$/.exec(selected.value)?.[1] ?? front;
  useLayoutEffect(() => terminals.choose(node), [terminals, node]);
  return <>{terminal([node], node)}</>;
}

/**
 * Focuses the terminal when the Shell menu entry is clicked. Scripts and the menu's arrow keys open the Shell without
 * a click, so they do not move the focus.
 */
function focusShell({ target, currentTarget }: MouseEvent & { readonly currentTarget: HTMLElement }): void {
  if (target instanceof Element && target.closest('[data-control="page:shell"]'))
    focusTerminal(currentTarget);
}

export function BrowserPane(props: Props) {
  const lang = useLang();
  const { scene, front, highlight, outputFrom } = props;
  return (
    <div data-pane="web" onClickCapture={focusShell}>
      <HighlightContext.Provider value={highlight}>
        <WebInterface
          lang={lang}
          scene={scene}
          outputFrom={outputFrom}
          host={front}
          shell={<NodeShell {...props} />}
        />
      </HighlightContext.Provider>
    </div>
  );
}
