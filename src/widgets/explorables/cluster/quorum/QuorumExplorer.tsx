/** Cut links and power off nodes to see who keeps quorum, who may write and who fences. */
import { useState } from 'preact/hooks';
import { Checkbox } from '../../../ui/controls/Checkbox.tsx';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Slider } from '../../../ui/controls/Slider.tsx';
import '../../../workbench/picture/picture.css';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { Drawing } from './Drawing.tsx';
import './explorer.css';
import './layout.css';
import { changed, nodeName, outcomeOf, resized, written } from './model.ts';
import type { View } from './parts.tsx';
import { codecFor, NODES_MAX, PRESETS, type Settings, TOPICS, type Topic } from './settings.ts';
import { describeFile, describeOutcome, quorumTexts } from './texts.ts';

interface ControlProps {
  readonly view: View;
  load(settings: Settings): void;
}

function Setup({ view: { text, settings, outcome, change }, load }: ControlProps) {
  const count = settings.votes.length;
  return (
    <div class="qx-setup">
      <Slider
        label={text('nodes')}
        value={count}
        valueText={String(count)}
        range={{ min: 1, max: NODES_MAX }}
        onChange={(nodes) => load(resized(settings, nodes))}
      />
      <Checkbox
        label={count === 1 ? text('device.needsTwo') : 'QDevice'}
        disabled={count === 1}
        value={settings.device !== 'none'}
        onChange={(isOn) => change({ device: isOn ? 'on' : 'none', unlinked: [] })}
      />
      <Checkbox label={text('ha')} value={settings.hasHa} onChange={(hasHa) => change({ hasHa })} />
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
      stageClass="widget-stack widget-pinned qx"
      happened={topic === 'files' ? `${describeFile(lang, settings)} ${sentence}` : sentence}
    >
      {isEditable && (
        <Presets
          lang={lang}
          linked={linked}
          presets={PRESETS}
          label={(name) => text(`preset.${name}`)}
          names={presets}
        />
      )}
      {isEditable && <Setup view={view} load={linked.change} />}
      <Drawing view={view} />
    </LinkedFrame>
  );
}
