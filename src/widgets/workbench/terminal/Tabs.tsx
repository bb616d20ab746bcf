/** One tab per host, with the standard keyboard navigation: arrows, Home, End. */
import { useComputed } from '@preact/signals';
import { useRef } from 'preact/hooks';
import '../../ui/drawings/tones.css';
import type { Texts } from '../../../i18n/texts.ts';
import { isSelected, useTabStops } from '../../ui/frame/useTabStops.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { HOST_TONES, hostState } from './host-state.ts';
import type { TerminalText } from './texts.ts';

interface Props {
  readonly text: Texts<TerminalText>;
  readonly scene: ClusterScene;
  readonly hosts: readonly string[];
  readonly active: string;
  readonly panelId: string;
  readonly hideStates?: boolean;
  readonly onChoose: (host: string) => void;
}

/** The element id of a host's tab, which the panel's `aria-labelledby` refers to. */
export function tabId(panelId: string, host: string): string {
  return `${panelId}-tab-${host}`;
}

function nextIndex(key: string, index: number, count: number): number | undefined {
  if (key === 'ArrowRight') return (index + 1) % count;
  if (key === 'ArrowLeft') return (index + count - 1) % count;
  if (key === 'Home') return 0;
  return key === 'End' ? count - 1 : undefined;
}

/** The host's state as a symbol, and in words for screen readers. */
function StateMark({
  text,
  scene,
  host,
  id,
}: Pick<Props, 'text' | 'scene'> & { readonly host: string; readonly id: string }) {
  const state = useComputed(() => {
    void [scene.version.value, scene.generation.value];
    return scene.world && hostState(scene.world, host);
  }).value;
  return (
    <span
      class="term-state sign"
      data-tone={state ? HOST_TONES[state] : 'unknown'}
      aria-hidden="true"
      id={id}
      aria-label={state && text(`state.${state}`)}
      role="img"
      title={state && text(`state.${state}`)}
    />
  );
}

export function Tabs({ text, scene, hosts, active, panelId, hideStates, onChoose }: Props) {
  const list = useRef<HTMLDivElement>(null);
  useTabStops(list, '[role="tab"]', isSelected);
  const onKeyDown = (event: KeyboardEvent) => {
    const index = nextIndex(event.key, hosts.indexOf(active), hosts.length);
    const host = index === undefined ? undefined : hosts[index];
    if (host === undefined || index === undefined) return;
    event.preventDefault();
    // Focus first, because focusing after the change would force a layout.
    list.current?.querySelectorAll('button')[index]?.focus();
    onChoose(host);
  };
  return (
    <div class="term-tabs" role="tablist" aria-label={text('tabs')} ref={list}>
      {hosts.map((host) => (
        <button
          key={host}
          type="button"
          role="tab"
          id={tabId(panelId, host)}
          aria-selected={host === active}
          aria-controls={panelId}
          aria-describedby={hideStates ? undefined : `${tabId(panelId, host)}-state`}
          tabIndex={-1}
          onClick={() => onChoose(host)}
          onKeyDown={onKeyDown}
        >
          {hideStates ? null : (
            <StateMark text={text} scene={scene} host={host} id={`${tabId(panelId, host)}-state`} />
          )}
          {host}
        </button>
      ))}
    </div>
  );
}
