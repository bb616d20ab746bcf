/** The web interface on its own in a lesson, on the cluster of a scene. */
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { type TreeView, withTab } from '../../../course/web-interface/browser.ts';
import type { Lang } from '../../../i18n/language.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { initialPart } from '../../ui/frame/saved-part.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { BrowserTabs } from '../BrowserTabs.tsx';
import { browserOf } from '../browser.ts';
import { openScene } from '../scene/page-scenes.ts';
import './cluster-view.css';
import { useNodes } from './useNodes.ts';

interface Props {
  readonly lang: Lang;
  /** The scene of the terminal it belongs to. */
  readonly scene: string;
  readonly scenario: string;
  /** The scenario's hosts, the same as for the terminal. */
  readonly hosts: readonly string[];
  readonly title: string;
  /** The view of the tree that it opens with. */
  readonly view?: TreeView | undefined;
  /** Shown until the cluster runs. */
  readonly children: ComponentChildren;
}

function ClusterView({ lang, scene: name, scenario, hosts, title, view, children }: Props) {
  const scene = openScene(name, { scenario, lang, pace: '10', programs: 'on-demand' });
  const nodes = useNodes(scene, hosts);
  // A terminal of the same scene must stay in front in its own workbench, so the tab is kept here.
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
          <BrowserTabs lang={lang} scene={scene} nodes={nodes} front={host} onTab={setChosen} />
          <WebInterface lang={lang} scene={scene} host={host} onTab={setChosen} />
        </div>
      ) : (
        <div>{children}</div>
      )}
    </section>
  );
}

export default withErrorBoundary(ClusterView);
