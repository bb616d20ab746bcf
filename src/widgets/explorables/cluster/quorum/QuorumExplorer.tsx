/** Cut links and power off nodes to see who keeps quorum, who may write and who fences. */
import { useState } from 'preact/hooks';
import '../../../workbench/picture/picture.css';
import { Examples } from '../../../ui/explorable/Examples.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { Drawing } from './Drawing.tsx';
import './explorer.css';
import './layout.css';
import { changed, nodeName, outcomeOf, resized, written } from './model.ts';
import type { View } from './parts.tsx';
import { codecFor, encode, NODES_MAX, PRESETS, type Settings, TOPICS, type Topic } from './settings.ts';
import { describeFile, describeOutcome, quorumTexts } from './texts.ts';

interface ControlProps {
  readonly view: View;
  load(settings: Settings): void;
}

function Setup({ view: { text, settings, outcome, change }, load }: ControlProps) {
  const count = settings.votes.length;
  return (
    <div class="qx-setup">
      <label>
        {text('nodes')}
        <input
          type="range"
          autocomplete="off"
          min={1}
          max={NODES_MAX}
          value={count}
          onInput={(event) => load(resized(settings, event.currentTarget.valueAsNumber))}
        />
        <b aria-hidden="true">{count}</b>
      </label>
      <label>
        <input
          type="checkbox"
          autocomplete="off"
          disabled={count === 1}
          checked={settings.device !== 'none'}
          onChange={(event) => change({ device: event.currentTarget.checked ? 'on' : 'none', unlinked: [] })}
        />
        {count === 1 ? text('device.needsTwo') : 'QDevice'}
      </label>
      <label>
        <input
          type="checkbox"
          autocomplete="off"
          checked={settings.hasHa}
          onChange={(event) => change({ hasHa: event.currentTarget.checked })}
        />
        {text('ha')}
      </label>
      <b class="qx-rule">
        {text('rule', {
          quorum: outcome.quorum,
          expected: outcome.expected,
          spare: outcome.expected - outcome.quorum,
        })}
      </b>
    </div>
  );
}

export default function QuorumExplorer({ lang, topic }: { readonly lang: Lang; readonly topic: Topic }) {
  const text = quorumTexts(lang);
  const linked = useLinkedSettings(codecFor(topic));
  const { settings } = linked;
  const [refusal, setRefusal] = useState<{ readonly id: number; readonly settings: Settings }>();
  const view: View = {
    text,
    topic,
    settings,
    outcome: outcomeOf(settings),
    refused: refusal?.settings === settings ? refusal.id : undefined,
    change: (changes) => linked.change(changed(settings, changes)),
    write: (id) => {
      const next = written(settings, id);
      if (next) linked.change(next);
      else setRefusal({ id, settings });
    },
  };
  const { isEditable, presets } = TOPICS[topic];
  const sentence = view.refused
    ? text('say.refused', { name: nodeName(view.refused) })
    : describeOutcome(lang, view.outcome);
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={(key) => text(key === 'noScript' ? key : `${topic}.${key}`)}
      stageClass="qx"
      stage={
        <>
          {isEditable && (
            <Examples
              lang={lang}
              names={presets}
              label={(name) => text(`preset.${name}`)}
              isCurrent={(name) => JSON.stringify(encode(PRESETS[name])) === JSON.stringify(encode(settings))}
              load={(name) => linked.change(PRESETS[name])}
            />
          )}
          {isEditable && <Setup view={view} load={linked.change} />}
          <Drawing view={view} />
        </>
      }
      happened={topic === 'files' ? `${describeFile(lang, settings)} ${sentence}` : sentence}
    />
  );
}
