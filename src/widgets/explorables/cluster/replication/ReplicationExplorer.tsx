/** Drag the crash along an hour of replication runs and see what is lost. */
import { Figures } from '../../../ui/readouts/Figures.tsx';
import '../../../ui/drawings/drawing.css';
import '../timed.css';
import { Chart } from '../../../ui/chart/Chart.tsx';
import { NO_SCALE } from '../../../ui/chart/Lanes.tsx';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Slider } from '../../../ui/controls/Slider.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { durationText, withUnit } from '../../../ui/text/units.ts';
import { Marks } from './Marks.tsx';
import { clockText, type Hour, hourOf } from './model.ts';
import './replication.css';
import { codec, HOUR_S, PRESETS, RANGES, type Settings } from './settings.ts';
import { describeLoss, replicationTexts } from './texts.ts';

const TICKS = [0, 1 / 3, 2 / 3, 1].map((share) => share * HOUR_S);

function Loss({ lang, hour }: { readonly lang: Lang; readonly hour: Hour }) {
  const text = replicationTexts(lang);
  const figures = [
    ['LastSync', clockText(hour.lastSyncS)],
    ['FailCount', hour.failCount],
    [text('mean'), durationText(hour.age.meanS)],
    [text('worst'), durationText(hour.age.worstS)],
  ] as const;
  const amount =
    hour.lostMb < 1000 ? withUnit(lang, hour.lostMb, 'MB') : withUnit(lang, hour.lostMb / 1000, 'GB');
  const lost = (
    <>
      <b>{durationText(hour.lostS)}</b> ({amount})
    </>
  );
  return <Figures class="rx-figures" figures={[[text('lost'), lost], ...figures]} />;
}

export default function ReplicationExplorer({ lang }: { readonly lang: Lang }) {
  const text = replicationTexts(lang);
  const linked = useLinkedSettings(codec);
  const { settings } = linked;
  const slider = (key: keyof Settings, valueText: string) => (
    <Slider label={text(key)} {...linked.field(key)} valueText={valueText} range={RANGES[key]} />
  );
  const hour = hourOf(settings);
  const { step } = RANGES.crash;
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      stageClass="drawing widget-stack widget-pinned timed"
      happened={describeLoss(lang, hour)}
    >
      <Presets lang={lang} linked={linked} presets={PRESETS} label={(name) => text(`preset.${name}`)} />
      <Loss lang={lang} hour={hour} />
      <Chart
        description={text('description')}
        x={{
          domain: [0, HOUR_S],
          ticks: TICKS,
          label: text('axis'),
          format: (at) => clockText(at).slice(0, 5),
        }}
        y={NO_SCALE}
        height={272}
        onPick={(seconds) => linked.update({ crash: Math.round(seconds / step) * step })}
      >
        {(plot) => <Marks text={text} hour={hour} settings={settings} plot={plot} />}
      </Chart>
      <div class="timed-controls">
        {slider('crash', clockText(settings.crash))}
        {slider('interval', durationText(settings.interval * 60))}
        {slider('load', withUnit(lang, settings.load, 'MB/s'))}
        {slider('failures', String(settings.failures))}
      </div>
    </LinkedFrame>
  );
}
