/** The header, the tree, the selected resource's panel and the log. A narrow interface shows one of them at a time. */
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { NodeTab } from '../../../../course/clicks/browser.ts';
import { DATACENTER } from '../../../../course/clicks/menus.ts';
import { Switcher } from '../../Switcher.tsx';
import { useControls } from '../controls.ts';
import { type Picture, panelOf } from '../picture.ts';
import { REVEAL_EVENT } from '../reveal.ts';
import { TreePane } from '../tree/TreePane.tsx';
import './frame.css';
import { LogPanel } from './LogPanel.tsx';
import { PanelView } from './PanelView.tsx';
import { TopBar } from './TopBar.tsx';

const PANES = ['tree', 'panel', 'log'] as const;

interface Props {
  readonly picture: Picture;
  readonly tab: NodeTab;
  readonly shell: ComponentChildren;
  readonly isInert: boolean;
}

export function Workspace({ picture, tab, shell, isInert }: Props) {
  const { text } = useControls();
  const { resource, pages, row } = tab;
  const hasShell = shell !== undefined;
  const root = useRef<HTMLDivElement>(null);
  const [pane, setPane] = useState<(typeof PANES)[number]>('tree');
  const panel = useMemo(() => panelOf(picture, tab, hasShell), [picture, resource, pages, hasShell]);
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
  // Each part is kept while a dialog is filled in or another part changes.
  const top = useMemo(
    () => <TopBar version={picture.version} context={panel.context} />,
    [picture, resource],
  );
  const tree = useMemo(
    () => (
      <TreePane picture={picture} selected={resource} hasShell={hasShell} onOpen={() => setPane('panel')} />
    ),
    [picture, resource, hasShell],
  );
  const shownShell = panel.page === 'shell' ? shell : undefined;
  const content = useMemo(
    () => <PanelView panel={panel} resource={resource} row={row} shell={shownShell} />,
    [panel, row, shownShell],
  );
  const log = useMemo(() => <LogPanel viewer={picture} />, [picture]);
  return (
    <div class="pve-workspace" data-shown={pane} inert={isInert} ref={root}>
      {top}
      <Switcher
        class="pve-panes"
        label={text('panes')}
        options={PANES}
        value={pane}
        labelOf={(one) => text(one === 'log' ? 'tasks' : `pane.${one}`)}
        onChange={setPane}
      />
      {tree}
      {content}
      {log}
    </div>
  );
}
