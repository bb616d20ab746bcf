/** A failover second by second: why it takes two minutes, and what shorter timeouts would do. */

import { Checkbox } from '../../../ui/controls/Checkbox.tsx';
import { Player } from '../../../ui/controls/Player.tsx';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Slider } from '../../../ui/controls/Slider.tsx';
import { fragmentTo } from '../../../ui/frame/fragment.ts';
import '../timed.css';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { pagePath } from '../../../ui/frame/page-path.ts';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { secondsText } from '../../../ui/text/units.ts';
import './failover.css';
import { Lanes } from './Lanes.tsx';
import { storyOf } from './model.ts';
import { Nodes } from './Nodes.tsx';
import { codecFor, PRESET_NAMES, presetsFor, RANGES, type Setup } from './settings.ts';
import { describeFailover, failoverTexts } from './texts.ts';

export default function FailoverExplorer({ lang, ...setup }: Setup & { readonly lang: Lang }) {
  const { topic } = setup;
  const text = failoverTexts(lang);
  const linked = useLinkedSettings(codecFor(setup));
  const { settings, update } = linked;
  const story = storyOf(setup, settings);
  const slider = (key: 'loss' | 'watchdog' | 'lock' | 'boot', valueText = secondsText(settings[key])) => (
    <Slider label={text(key)} {...linked.field(key)} valueText={valueText} range={RANGES[key]} />
  );
  const calculator =
    pagePath(lang, 'availability/mttr') + fragmentTo('calculator', { mttr: `${story.answeredS}s` });
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={(key) => text(key === 'noScript' ? key : `${topic}.${key}`)}
      stageClass="drawing widget-stack widget-pinned timed"
      happened={describeFailover(lang, topic, story)}
    >
      <Presets
        lang={lang}
        linked={linked}
        presets={presetsFor(setup)}
        label={(name) => text(`preset.${name}`)}
        names={PRESET_NAMES[topic]}
        isCurrent={(preset) => linked.holds({ ...preset, at: settings.at })}
      />
      <Nodes text={text} story={story} settings={settings}>
        <Player
          text={text}
          {...linked.field('at')}
          valueText={secondsText(settings.at)}
          max={RANGES.at.max}
        />
      </Nodes>
      <Lanes text={text} setup={setup} story={story} settings={settings} change={update} />
      <div class="timed-controls">
        {slider('loss', text('loss.value', { seconds: story.lockAgeS }))}
        {topic === 'fencing' && slider('watchdog')}
        {topic === 'fencing' ? slider('lock') : slider('boot')}
        <Checkbox
          label={text('master')}
          value={settings.master === 1}
          onChange={(isOn) => update({ master: Number(isOn) })}
        />
        {topic === 'mttr' && (
          <a class="button fx-calculate" href={calculator}>
            {text('calculate', { seconds: story.answeredS })}
          </a>
        )}
      </div>
    </LinkedFrame>
  );
}
