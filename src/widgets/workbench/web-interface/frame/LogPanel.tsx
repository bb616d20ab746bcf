/** The panel at the bottom: the cluster's tasks and its log. */
import { ChevronDown, ChevronUp } from 'lucide-preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { Viewer } from '#course/web-interface/action.ts';
import { Icon } from '../Icon.tsx';
import { Grid } from '../parts/Grid.tsx';
import { clusterLogTable, clusterTaskTable } from '../task-log.ts';
import { Tabs } from './Tabs.tsx';

export function LogPanel({ viewer }: { readonly viewer: Viewer }) {
  const { text } = viewer;
  const [open, setOpen] = useState(0);
  const [row, setRow] = useState<string>();
  const [isTall, setTall] = useState(false);
  const table = useMemo(() => (open === 0 ? clusterTaskTable : clusterLogTable)(viewer), [open, viewer]);
  const root = useRef<HTMLDivElement>(null);
  const openTab = (tab: number): void => {
    setOpen(tab);
    const isFolded = root.current?.querySelector('.pve-tab-page')?.clientHeight === 0;
    if (isFolded) setTall(true);
  };
  const resize = (
    <button
      type="button"
      class="pve-button pve-resize"
      aria-label={text('enlargeLog')}
      aria-pressed={isTall}
      onClick={() => setTall(!isTall)}
    >
      <Icon shape={isTall ? ChevronDown : ChevronUp} />
    </button>
  );
  return (
    <div class={isTall ? 'pve-logs is-tall' : 'pve-logs'} data-part="log" ref={root}>
      <Tabs
        label={text('log.all')}
        tabs={[text('tasks'), text('log.cluster')]}
        open={open}
        onOpen={openTab}
        aside={resize}
      >
        <Grid key={open} table={table} selected={row} onSelect={setRow} />
      </Tabs>
    </div>
  );
}
