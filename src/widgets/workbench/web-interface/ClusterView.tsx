/** A lesson widget that shows the simulated Proxmox VE web interface without the rest of the workbench. */
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { type TreeView, withTab } from '#course/web-interface/browser.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { initialPart } from '../../ui/frame/saved-part.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { BrowserTabs } from '../BrowserTabs.tsx';
import { browserOf } from '../browser.ts';
import { openScene } from '../scene/page-scenes.ts';
import './cluster-view.css';
import { useNodes } from './useNodes.ts';

interface Props {
  /** The name of the scene (simulated cluster) to show, which it shares with a terminal on the page. */
  readonly scene: string;
  readonly scenario: string;
  /** The scenario's hosts, the same as for the terminal. */
  readonly hosts: readonly string[];
  readonly title: string;
  /** The initial view of the resource tree. */
  readonly view?: TreeView | undefined;
  /** Placeholder content, shown until the cluster has loaded. */
  readonly children: ComponentChildren;
}

function ClusterView({ scene: name, scenario, hosts, title, view, children }: Props) {
  const lang = useLang();
  const scene = openScene(name, { scenario, lang, pace: '10', programs: 'on-demand' });
  const nodes = useNodes(scene, hosts);
  // Keep the active tab in local state, so that a workbench of the same scene keeps showing its terminal.
  const [chosen, setChosen] = useState<string>();
  const host = nodes.find((node) => node === chosen) ?? nodes[0] ?? '';
  const WebInterface = useModule(() => import('./WebInterface.tsx'), scene.runs.value > 0)?.default;
  useLayoutEffect(() => {
    const { state } = browserOf(scene);
    if (view) state.value = nodes.reduce((browser, node) => withTab(browser, node, { view }), state.peek());
  }, [scene, nodes.join()]);
  useEffect(() => {
    // If the URL holds a run, the terminal opens it.
    if (initialPart(name).kind === 'absent') void scene.wake();
  }, [scene, name]);
  const heading = `${name}-cluster-view-title`;
  return (
    <section class="widget cluster-view not-content" aria-labelledby={heading} data-pagefind-ignore>
      <p class="widget-title" id={heading}>
        {title}
      </p>
      {WebInterface ? (
        <div class="cluster-view-browser">
          <BrowserTabs scene={scene} nodes={nodes} front={host} onTab={setChosen} />
          <WebInterface lang={lang} scene={scene} host={host} onTab={setChosen} />
        </div>
      ) : (
        <div>{children}</div>
      )}
    </section>
  );
}

export default withErrorBoundary(ClusterView);
