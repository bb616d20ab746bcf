/** One tab per host, with the standard keyboard navigation: arrows, Home, End. */
import { useComputed } from '@preact/signals';
import { useRef } from 'preact/hooks';
import '../../ui/drawings/tones.css';
import type { Texts } from '#i18n/texts.ts';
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

type StateProps = Pick<Props, 'text' | 'scene'> & Readonly<Record<'host' | 'id', string>>;

/** The host's state as a symbol, and in words for screen readers. */
function StateMark({ text, scene, host, id }: StateProps) {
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
    const at = hosts.indexOf(active);
    const step = { ArrowRight: (at + 1) % hosts.length, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    const host = step === undefined ? undefined : hosts.at(step);
    if (host === undefined) return;
    event.preventDefault();
    // Focus first, because focusing after the change would force a layout.
    list.current?.querySelectorAll('button')[hosts.indexOf(host)]?.focus();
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
