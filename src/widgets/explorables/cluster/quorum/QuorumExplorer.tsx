/**
 * A widget in which the learner cuts links and powers off nodes to see which nodes keep quorum, which may write and
 * which fence themselves.
 */
import { useState } from 'preact/hooks';
import { LinkedFrame, Presets, useLang, useLinkedSettings, withErrorBoundary } from '../../../authoring.ts';
import '../../../workbench/picture/picture.css';
import { Drawing } from './Drawing.tsx';
import './explorer.css';
import './layout.css';
import { ANSWERS, answerOf, isOffTrack } from './guess.ts';
import { nodeName, outcomeOf, withChanges, withFileWritten } from './model.ts';
import type { View } from './parts.tsx';
import { Setup } from './Setup.tsx';
import { codecFor, PRESETS, type Settings, TOPICS, type Topic } from './settings.ts';
import { describeFile, describeOutcome, quorumTexts } from './texts.ts';

function QuorumExplorer({ preset: topic }: { readonly preset: Topic }) {
  const lang = useLang();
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
    change: (changes) => linked.change(withChanges(settings, changes)),
    write: (id) => {
      const next = withFileWritten(settings, id);
      if (next) linked.change(next);
      else setRefusal({ id, settings });
    },
  };
  const { isEditable, presets } = TOPICS[topic];
  const options = Object.fromEntries(ANSWERS[topic].map((id) => [id, text(`guess.${id}`)]));
  const sentence = view.refused
    ? text('say.refused', { name: nodeName(view.refused) })
    : describeOutcome(lang, view.outcome);
  return (
    <LinkedFrame
      linked={linked}
      text={(key) => text(key === 'noScript' ? key : `${topic}.${key}`)}
      stageClass="widget-stack widget-pinned qx"
      summary={topic === 'files' ? `${describeFile(lang, settings)} ${sentence}` : sentence}
      guess={{
        options,
        outcome: answerOf(topic, settings, view.refused),
        isOffTrack: isOffTrack(topic, settings),
      }}
      more={
        isEditable && (
          <>
            <Presets
              linked={linked}
              presets={PRESETS}
              label={(name) => text(`preset.${name}`)}
              names={presets}
            />
            <Setup view={view} load={linked.change} />
          </>
        )
      }
    >
      <Drawing view={view} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(QuorumExplorer);
