/** Shows an HA failover second by second: why it takes minutes, and what shorter timeouts would do. */

import {
  Button,
  Checkbox,
  ClickerSteps,
  fragmentTo,
  LinkButton,
  LinkedFrame,
  Player,
  Presets,
  pagePath,
  Slider,
  secondsText,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import '../timed.css';
import './failover.css';
import { ANSWERS, answerOf, sliderTimeAfterFailure } from './guess.ts';
import { Lanes } from './Lanes.tsx';
import { failoverTimelineOf } from './model.ts';
import { Nodes } from './Nodes.tsx';
import { codecFor, PRESET_NAMES, presetsFor, RANGES, type Settings, type Setup } from './settings.ts';
import { describeFailover, failoverTexts } from './texts.ts';

/**
 * Returns the settings that a presenter's clicker steps through: each event of the default failover, then the other
 * presets.
 */
function clickerSteps(setup: Setup): readonly Settings[] {
  const presets = presetsFor(setup);
  const { resetS, noticedS, startedS, answeredS } = failoverTimelineOf(setup, presets.isolated);
  const events = [0, setup.topic === 'fencing' ? resetS : noticedS, startedS, answeredS];
  return [
    ...events.map((atS) => ({ ...presets.isolated, at: Math.ceil(atS) })),
    ...PRESET_NAMES[setup.topic].slice(1).map((name) => presets[name]),
  ];
}

function FailoverExplorer({
  preset: topic,
  ...times
}: Omit<Setup, 'topic'> & { readonly preset: Setup['topic'] }) {
  const lang = useLang();
  const setup = { topic, ...times };
  const text = failoverTexts(lang);
  const linked = useLinkedSettings(codecFor(setup));
  const { settings, update } = linked;
  const isHealthy = linked.phase === 'opening';
  const timeline = failoverTimelineOf(setup, settings);
  const slider = (key: 'loss' | 'watchdog' | 'lock' | 'boot') => (
    <Slider
      label={text(key)}
      {...linked.field(key)}
      valueText={secondsText(settings[key])}
      range={RANGES[key]}
    />
  );
  const steps = clickerSteps(setup);
  const calculatorUrl =
    pagePath(lang, 'dual-node/fencing') + fragmentTo('calculator', { mttr: `${timeline.answeredS}s` });
  const options = Object.fromEntries(ANSWERS[topic].map((id) => [id, text(`guess.${id}`)]));
  const masterCheckbox = (
    <Checkbox
      label={text('master')}
      value={settings.master === 1}
      onChange={(isOn) => update({ master: Number(isOn) })}
    />
  );
  return (
    <LinkedFrame
      linked={linked}
      text={(key) => text(key === 'noScript' ? key : `${topic}.${key}`)}
      stageClass="drawing widget-stack widget-pinned timed"
      summary={isHealthy ? text('say.healthy') : describeFailover(lang, topic, timeline)}
      guess={{ options, outcome: answerOf(setup, settings) }}
      more={
        <>
          <Presets
            linked={linked}
            presets={presetsFor(setup)}
            label={(name) => text(`preset.${name}`)}
            names={PRESET_NAMES[topic]}
            isCurrent={(preset) => !isHealthy && linked.holds({ ...preset, at: settings.at })}
          />
          <div class="timed-controls">
            <Slider
              label={text('loss')}
              {...linked.field('loss')}
              valueText={secondsText(timeline.lockAgeS)}
              range={RANGES.loss}
            />
            {topic === 'fencing' && slider('watchdog')}
            {topic === 'fencing' && masterCheckbox}
          </div>
        </>
      }
    >
      <Nodes text={text} story={timeline} settings={settings} isHealthy={isHealthy}>
        <Player
          text={text}
          {...linked.field('at')}
          valueText={secondsText(settings.at)}
          max={RANGES.at.max}
        />
      </Nodes>
      <Lanes
        text={text}
        setup={setup}
        story={timeline}
        settings={settings}
        isHealthy={isHealthy}
        change={update}
      />
      <div class="timed-controls">
        <span class="timed-cause">
          <Button
            isPrimary
            aria-disabled={settings.at > 0}
            onClick={() => settings.at === 0 && update({ at: sliderTimeAfterFailure(setup, settings) })}
          >
            {text(`${topic}.cause`)}
          </Button>
        </span>
        {slider(topic === 'fencing' ? 'lock' : 'boot')}
        {topic === 'mttr' && masterCheckbox}
        {topic === 'mttr' && (
          <LinkButton class="fx-calculate" href={calculatorUrl} data-healthy={isHealthy}>
            {text('calculate', { seconds: timeline.answeredS })}
          </LinkButton>
        )}
      </div>
      <ClickerSteps values={steps} current={steps.find(linked.holds)} onChange={linked.change} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(FailoverExplorer);
