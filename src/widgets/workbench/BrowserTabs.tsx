/** The work area's row of tabs, with one tab for each node's web interface. */
import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { useLang } from '../ui/frame/lang.ts';
import '../ui/drawings/tones.css';
import { isReachedByClients } from '#simulator/guests/client-reach.ts';
import { useModule } from '../ui/frame/useModule.ts';
import { browserOf, showTab } from './browser.ts';
import './browser-tabs.css';
import type { ClusterScene } from './scene/page-scenes.ts';
import { hostState } from './terminal/host-state.ts';
import { workbenchTexts } from './texts.ts';

interface Props {
  readonly scene: ClusterScene;
  readonly nodes: readonly string[];
  /** The node whose tab is active; undefined while the terminal is shown. */
  readonly front: string | undefined;
  /** The tabs before those of the nodes. */
  readonly firstTabs?: ComponentChildren;
  /** Hides the icon that marks a node as down. */
  readonly hideStates?: boolean;
  /** Called when a node's tab is clicked, instead of the default `showTab`. */
  readonly onTab?: (node: string) => void;
  /** Controls at the end of the row. */
  readonly children?: ComponentChildren;
}

function DownMark({ scene, node }: Pick<Props, 'scene'> & { readonly node: string }) {
  const lang = useLang();
  const isDown = useMemo(
    () =>
      computed(() => {
        void [scene.version.value, scene.generation.value];
        if (!scene.world) return false;
        const state = hostState(scene.world, node);
        return state === 'off' || state === 'boots' || !isReachedByClients(scene.world, node);
      }),
    [scene, node],
  );
  if (!isDown.value) return null;
  const label = workbenchTexts(lang)('tab.down');
  return <span class="sign" data-tone="failed" role="img" aria-label={label} title={label} />;
}

export function BrowserTabs({ scene, nodes, front, firstTabs, hideStates, onTab, children }: Props) {
  const text = workbenchTexts(useLang());
  const isMarked = browserOf(scene).marker.value !== undefined;
  const MarkerView = useModule(() => import('./web-interface/MarkerView.tsx'), isMarked)?.MarkerView;
  return (
    <div class="browser-bar">
      <fieldset class="browser-tabs" aria-label={text('tabs')}>
        {firstTabs}
        <span class="browser-label browser-long">{text('view.web')}:</span>
        {nodes.map((node) => (
          <button
            key={node}
            type="button"
            data-control={`tab:${node}`}
            aria-pressed={node === front}
            title={text('tab.node', { node })}
            onClick={() => (onTab ? onTab(node) : showTab(scene, node))}
          >
            <span>
              <span class="browser-long">https://</span>
              {node.toLowerCase()}
              <span class={nodes.length > 2 ? 'browser-optional' : undefined}>:8006</span>
            </span>
            {hideStates ? null : <DownMark scene={scene} node={node} />}
          </button>
        ))}
      </fieldset>
      {children}
      {MarkerView ? <MarkerView scene={scene} /> : null}
    </div>
  );
}
