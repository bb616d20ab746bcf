/**
 * The web interface's main layout: header, resource tree, the selected resource's panel and the log. A narrow screen
 * shows one pane at a time.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { NodeTab } from '#course/web-interface/browser.ts';
import { DATACENTER } from '#course/web-interface/menus.ts';
import { useIsShown } from '../../../ui/frame/useIsShown.ts';
import { useControls } from '../controls.ts';
import { REVEAL_EVENT } from '../reveal.ts';
import { TreePane } from '../tree/TreePane.tsx';
import { type InterfaceModel, panelOf } from '../view-model.ts';
import './frame.css';
import './small-frame.css';
import { LogPanel } from './LogPanel.tsx';
import { PanelView } from './PanelView.tsx';
import { TopBar } from './TopBar.tsx';

const PANES = ['tree', 'panel', 'log'] as const;

interface Props {
  readonly picture: InterfaceModel;
  readonly tab: NodeTab;
  readonly shell: ComponentChildren;
  readonly isInert: boolean;
}

export function Workspace({ picture, tab, shell, isInert }: Props) {
  const { text, marked } = useControls();
  const { resource, pages, row } = tab;
  const hasShell = shell !== undefined;
  const root = useRef<HTMLDivElement>(null);
  const [pane, setPane] = useState<(typeof PANES)[number]>('tree');
  // Hidden panes are not updated, unless a task pane is pointing at a control (`marked`), which may be in one of them.
  const modelIfNeeded = (isShown: boolean) => (isShown || marked !== undefined) && picture;
  const forTree = modelIfNeeded(useIsShown(root, '.pve-side'));
  const forPanel = modelIfNeeded(useIsShown(root, '.pve-panel'));
  const forLog = modelIfNeeded(useIsShown(root, '.pve-logs'));
  const panel = useMemo(() => panelOf(picture, tab, hasShell), [forPanel, resource, pages, hasShell]);
  useEffect(() => {
    const isUntouched = resource === DATACENTER && pages.datacenter === undefined;
    if (!isUntouched && !root.current?.querySelector('.pve-tree:focus-visible')) setPane('panel');
  }, [resource, panel.page]);
  useEffect(() => {
    root.current?.addEventListener(REVEAL_EVENT, ({ target }) => {
      const holder = target instanceof Element ? target.closest<HTMLElement>('[data-part]') : null;
      setPane((before) => PANES.find((one) => one === holder?.dataset.part) ?? before);
    });
  }, []);
  // `inert` restyles every element, so set it after the window has painted. `useFocusFallback` then restores the
  // focus.
  useEffect(() => void root.current?.toggleAttribute('inert', isInert), [isInert]);
  // Memoise each part, so that it is not rerendered while a dialog is filled in or another part changes.
  const top = useMemo(() => <TopBar model={picture} />, [picture.version, text]);
  const tree = useMemo(
    () => (
      <TreePane picture={picture} selected={resource} hasShell={hasShell} onOpen={() => setPane('panel')} />
    ),
    [forTree, resource, hasShell],
  );
  const shownShell = panel.page === 'shell' ? shell : undefined;
  const content = useMemo(
    () => <PanelView panel={panel} resource={resource} row={row} shell={shownShell} />,
    [panel, row, shownShell],
  );
  const log = useMemo(() => <LogPanel viewer={picture} />, [forLog]);
  return (
    <div class="pve-workspace" data-shown={pane} ref={root}>
      <fieldset class="pve-panes" aria-label={text('panes')}>
        {PANES.map((one) => (
          <button key={one} type="button" aria-pressed={one === pane} onClick={() => setPane(one)}>
            {text(one === 'log' ? 'tasks' : `pane.${one}`)}
          </button>
        ))}
      </fieldset>
      {top}
      {tree}
      {content}
      {log}
    </div>
  );
}
