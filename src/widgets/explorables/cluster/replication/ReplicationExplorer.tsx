/** A widget in which the learner drags a node crash along an hour of replication runs to see how much data is lost. */

import {
  Button,
  Chart,
  durationText,
  Figures,
  LinkedFrame,
  NO_SCALE,
  Presets,
  Slider,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
  withUnit,
} from '../../../authoring.ts';
import '../../../ui/drawings/drawing.css';
import '../timed.css';
import { Marks } from './Marks.tsx';
import { answerOf, clockText, type ReplicationHour, simulateHour } from './model.ts';
import './replication.css';
import { codec, HOUR_S, PRESETS, QUESTION_SETTINGS, RANGES, type Settings } from './settings.ts';
import { describeLoss, replicationTexts } from './texts.ts';

const TICKS = [0, 1 / 3, 2 / 3, 1].map((share) => share * HOUR_S);

interface LossProps {
  readonly hour: ReplicationHour;
  readonly isHealthy: boolean;
}

function Loss({ hour, isHealthy }: LossProps) {
  const lang = useLang();
  const text = replicationTexts(lang);
  const figures = [
    ['LastSync', clockText(hour.lastSyncS)],
    ['FailCount', hour.failCount],
    [text('mean'), isHealthy ? '–' : durationText(hour.age.meanS)],
    [text('worst'), isHealthy ? '–' : durationText(hour.age.worstS)],
  ] as const;
  const amount =
    hour.lostMb < 1000 ? withUnit(lang, hour.lostMb, 'MB') : withUnit(lang, hour.lostMb / 1000, 'GB');
  const lost = isHealthy ? (
    <b data-healthy>{text('none')}</b>
  ) : (
    <>
      <b>{durationText(hour.lostS)}</b> ({amount})
    </>
  );
  return <Figures class="rx-figures" figures={[[text('lost'), lost], ...figures]} />;
}

function ReplicationExplorer() {
  const lang = useLang();
  const text = replicationTexts(lang);
  const linked = useLinkedSettings(codec);
  const { settings } = linked;
  const slider = (key: keyof Settings, valueText: string) => (
    <Slider label={text(key)} {...linked.field(key)} valueText={valueText} range={RANGES[key]} />
  );
  const hour = simulateHour(settings);
  const isHealthy = linked.phase === 'opening';
  const { step } = RANGES.crash;
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      stageClass="drawing widget-stack widget-pinned timed"
      summary={isHealthy ? text('say.healthy') : describeLoss(lang, hour)}
      guess={{
        options: { seconds: text('guess.seconds'), less: text('guess.less'), more: text('guess.more') },
        outcome: answerOf(settings),
      }}
      more={
        <>
          <Presets linked={linked} presets={PRESETS} label={(name) => text(`preset.${name}`)} />
          <div class="timed-controls">
            {slider('interval', durationText(settings.interval * 60))}
            {slider('load', withUnit(lang, settings.load, 'MB/s'))}
          </div>
        </>
      }
    >
      <Loss hour={hour} isHealthy={isHealthy} />
      <Chart
        description={text('description')}
        x={{
          domain: [0, HOUR_S],
          ticks: TICKS,
          label: text('axis'),
          format: (at) => clockText(at).slice(0, 5),
        }}
        y={NO_SCALE}
        height={250}
        onPick={(seconds) => linked.update({ crash: Math.round(seconds / step) * step })}
      >
        {(plot) => <Marks text={text} hour={hour} settings={settings} isHealthy={isHealthy} plot={plot} />}
      </Chart>
      <div class="timed-controls">
        <span class="timed-cause">
          <Button isPrimary onClick={() => linked.change(QUESTION_SETTINGS)}>
            {text('cause')}
          </Button>
        </span>
        {slider('crash', isHealthy ? '–' : clockText(settings.crash))}
        {slider('failures', String(settings.failures))}
      </div>
    </LinkedFrame>
  );
}

export default withErrorBoundary(ReplicationExplorer);
