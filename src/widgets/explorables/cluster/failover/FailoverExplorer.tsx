/** A failover second by second: why it takes two minutes, and what shorter timeouts would do. */

import { Player } from '../../../ui/controls/Player.tsx';
import { Slider } from '../../../ui/controls/Slider.tsx';
import { Examples } from '../../../ui/explorable/Examples.tsx';
import { fragmentTo } from '../../../ui/frame/fragment.ts';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { pagePath } from '../../../ui/frame/page-path.ts';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { secondsText } from '../../../ui/text/units.ts';
import { Checkbox } from '../../../ui/timed/parts.tsx';
import { matches } from '../../../ui/timed/settings.ts';
import './failover.css';
import { Lanes } from './Lanes.tsx';
import { storyOf } from './model.ts';
import { Nodes } from './Nodes.tsx';
import { codecFor, PRESET_NAMES, presetsFor, RANGES, type Settings, type Setup } from './settings.ts';
import { describeFailover, failoverTexts } from './texts.ts';

export default function FailoverExplorer({ lang, ...setup }: Setup & { readonly lang: Lang }) {
  const { topic } = setup;
  const text = failoverTexts(lang);
  const linked = useLinkedSettings(codecFor(setup));
  const { settings } = linked;
  const presets = presetsFor(setup);
  const story = storyOf(setup, settings);
  const change = (changes: Partial<Settings>) => linked.change({ ...settings, ...changes });
  const slider = (key: 'loss' | 'watchdog' | 'lock' | 'boot', valueText = secondsText(settings[key])) => (
    <Slider
      label={text(key)}
      value={settings[key]}
      valueText={valueText}
      range={RANGES[key]}
      onChange={(value) => change({ [key]: value })}
    />
  );
  const calculator =
    pagePath(lang, 'availability/mttr') + fragmentTo('calculator', { mttr: `${story.answeredS}s` });
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={(key) => text(key === 'noScript' ? key : `${topic}.${key}`)}
      stageClass="drawing timed"
      happened={describeFailover(lang, topic, story)}
      stage={
        <>
          <Examples
            lang={lang}
            names={PRESET_NAMES[topic]}
            label={(name) => text(`preset.${name}`)}
            isCurrent={(name) => matches(presets[name], settings)}
            load={(name) => linked.change(presets[name])}
          />
          <Nodes text={text} story={story} settings={settings}>
            <Player
              text={text}
              value={settings.at}
              valueText={secondsText(settings.at)}
              max={RANGES.at.max}
              onChange={(at) => change({ at })}
            />
          </Nodes>
          <Lanes text={text} setup={setup} story={story} settings={settings} change={change} />
          <div class="timed-controls">
            {slider('loss', text('loss.value', { seconds: story.lockAgeS }))}
            {topic === 'fencing' && slider('watchdog')}
            {topic === 'fencing' ? slider('lock') : slider('boot')}
            <Checkbox
              label={text('master')}
              isOn={settings.master === 1}
              onChange={(isOn) => change({ master: Number(isOn) })}
            />
            {topic === 'mttr' && (
              <a class="button fx-calculate" href={calculator}>
                {text('calculate', { seconds: story.answeredS })}
              </a>
            )}
          </div>
        </>
      }
    />
  );
}
