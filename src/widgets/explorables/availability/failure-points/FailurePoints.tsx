/** Lets the reader fail components to find the single points of failure, then add redundancy to remove them. */
import { outcomeOf, QDEVICE_PLACES, singlePointsOf } from '#course/models/architecture/failure-points.ts';
import {
  announced,
  Checkbox,
  LinkedFrame,
  Presets,
  Select,
  Status,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { Drawing, SERVICE_TONES, type View } from './Drawing.tsx';
import './failure-points.css';
import {
  codecFor,
  EXAMPLES,
  type Settings,
  TOPICS,
  type Topic,
  withChanges,
  withPartToggled,
} from './settings.ts';
import { describeOutcome, failureTexts } from './texts.ts';

/**
 * The settings shown beside the diagram (`first`) and in the collapsed section (`more`), for each variant of the
 * widget: `stages` compares all architectures, and `dual-node` examines the two-node cluster. `isMultiple` allows
 * several failures at once.
 */
const OPTIONS = {
  stages: { first: ['qdevice', 'hasSecondSwitch', 'hasSecondUps'], more: ['isMultiple'] },
  'dual-node': {
    first: ['hasSecondSwitch', 'hasLinks', 'isLanBusy'],
    more: ['qdevice', 'hasSecondUps', 'isMultiple'],
  },
} as const;

type Option = (typeof OPTIONS)[Topic]['first' | 'more'][number];

function Score({ view: { text, outcome, found }, total }: { readonly view: View; readonly total: number }) {
  return (
    <p class="draw-panel fp-score" data-tone={SERVICE_TONES[outcome.service]}>
      <Status>{text(`service.${outcome.service}`)}</Status>
      <span {...announced}>
        {total === 0 ? text('noneLeft') : text('found', { found: found.length, total })}
      </span>
    </p>
  );
}

const ANSWERS = {
  stages: ['takesOver', 'staysDown'],
  'dual-node': ['node1', 'qdevice', 'switch1', 'ups1'],
} as const;

/**
 * Answers the topic's prediction question. Undefined until PMX1 has failed (`stages`, which compares the
 * architectures), or a single failure has stopped the service (`dual-node`, which examines the two-node cluster).
 */
export function answerOf(topic: Topic, settings: Settings) {
  const [part, second] = settings.failed;
  if (second !== undefined || settings.architecture !== 'dual-node') return undefined;
  const isDown = outcomeOf(settings, settings.failed).service === 'down';
  if (topic === 'dual-node') return isDown ? ANSWERS[topic].find((answer) => answer === part) : undefined;
  if (part !== 'node1') return undefined;
  return isDown ? 'staysDown' : 'takesOver';
}

function FailurePoints({ preset: topic }: { readonly preset: Topic }) {
  const text = failureTexts(useLang());
  const linked = useLinkedSettings(codecFor(topic));
  const { settings } = linked;
  const change = (changes: Partial<Settings>) => linked.change(withChanges(settings, changes));
  const singlePoints = singlePointsOf(settings);
  const view: View = {
    text,
    settings,
    outcome: outcomeOf(settings, settings.failed),
    found: singlePoints.filter((part) => settings.tested.includes(part)),
    toggle: (part) => linked.change(withPartToggled(settings, part)),
  };
  const isCurrent = (example: Settings) =>
    topic === 'stages'
      ? example.architecture === settings.architecture
      : linked.holds({ ...example, tested: settings.tested });
  const control = (option: Option) =>
    option === 'qdevice' ? (
      settings.architecture === 'dual-node' && (
        <Select
          key={option}
          id={`${linked.id}-qdevice`}
          label="QDevice"
          value={settings.qdevice}
          options={QDEVICE_PLACES.map((value) => ({ value, label: text(`qdevice.${value}`) }))}
          onChange={(qdevice) => change({ qdevice })}
        />
      )
    ) : (
      <Checkbox
        key={option}
        label={text(option)}
        value={settings[option]}
        onChange={(isOn) => change({ [option]: isOn })}
      />
    );
  return (
    <LinkedFrame
      linked={linked}
      text={(name) => text(name === 'noScript' ? name : `${topic}.${name}`)}
      guess={{
        options: Object.fromEntries(ANSWERS[topic].map((answer) => [answer, text(`guess.${answer}`)])),
        outcome: answerOf(topic, settings),
      }}
      stageClass="widget-stack widget-pinned"
      summary={describeOutcome(text, settings, view.outcome)}
      more={
        <>
          <Presets
            linked={linked}
            presets={EXAMPLES}
            label={(name) => text(`example.${name}`)}
            names={TOPICS[topic].examples}
            isCurrent={isCurrent}
          />
          <div class="fp-options fp-more">{OPTIONS[topic].more.map(control)}</div>
        </>
      }
    >
      <div class="drawing widget-stack fp-body">
        <Score view={view} total={singlePoints.length} />
        <Drawing view={view} />
        <div class="fp-options">{OPTIONS[topic].first.map(control)}</div>
      </div>
    </LinkedFrame>
  );
}

export default withErrorBoundary(FailurePoints);
