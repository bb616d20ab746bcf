/** The views of `ReplicationFigure`. The runs and the losses come from the replication model. */
import { lossAt, RETRY_MINUTES } from '../../../../course/models/cluster/replication-timeline.ts';
import { durationText } from '../../../../i18n/duration.ts';
import { type Lang, LOCALES } from '../../../../i18n/language.ts';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import { INTERVAL_MIN, MINUTE_S, runsUntil, timeOfDay } from './example.ts';
import { type Axis, Timeline } from './Timeline.tsx';
import { replicationFigureTexts } from './texts.ts';

const SHORT_AXIS: Axis = { endS: 20 * MINUTE_S, tickS: 5 * MINUTE_S };
const LONG_AXIS: Axis = { endS: 50 * MINUTE_S, tickS: 10 * MINUTE_S };

interface Crash {
  readonly name: 'after' | 'before' | 'during' | 'succeed' | 'fail';
  readonly minute: number;
  /** Given in the figure that is about failed runs. */
  readonly failedRuns?: number;
}

const CRASHES: readonly Crash[] = [
  { name: 'after', minute: 11 },
  { name: 'before', minute: 14.5 },
  { name: 'during', minute: 15.5 },
];
const LATE_CRASHES: readonly Crash[] = [
  { name: 'succeed', minute: 38, failedRuns: 0 },
  { name: 'fail', minute: 38, failedRuns: 3 },
];

const minutesText = (minutes: number) => durationText(minutes * MINUTE_S);

function Runs({ lang }: ViewProps) {
  const text = replicationFigureTexts(lang);
  const id = 'replication-runs';
  const state = {
    picture: <Timeline lang={lang} id={id} axis={SHORT_AXIS} runs={runsUntil(SHORT_AXIS.endS)} />,
    caption: text('runs.caption', { interval: minutesText(INTERVAL_MIN) }),
  };
  return <SmallFigure id={id} title={text('runs.title')} states={[state]} />;
}

function crashState({ name, minute, failedRuns }: Crash, axis: Axis, lang: Lang): FigureState {
  const text = replicationFigureTexts(lang);
  const crashS = minute * MINUTE_S;
  const runs = runsUntil(crashS, failedRuns);
  const { lostS, lastSyncS, failCount } = lossAt(runs, crashS);
  const delays = new Intl.ListFormat(LOCALES[lang]).format(
    RETRY_MINUTES.slice(0, failCount).map(minutesText),
  );
  return {
    label: text(`${name}.label`),
    picture: (
      <Timeline
        lang={lang}
        id={`replication-${name}`}
        axis={axis}
        runs={runs}
        crashS={crashS}
        explainsFailedRuns={failedRuns !== undefined}
      />
    ),
    result: text('loss.result', { lost: durationText(lostS) }),
    caption: text(`${name}.caption`, { crash: timeOfDay(crashS), synced: timeOfDay(lastSyncS), delays }),
  };
}

function crashView(view: 'crash' | 'failed-runs', crashes: readonly Crash[], axis: Axis) {
  return ({ lang }: ViewProps) => (
    <SmallFigure
      id={`replication-${view}`}
      title={replicationFigureTexts(lang)(`${view}.title`)}
      states={crashes.map((crash) => crashState(crash, axis, lang))}
    />
  );
}

export const VIEWS: Views = {
  runs: Runs,
  crash: crashView('crash', CRASHES, SHORT_AXIS),
  'failed-runs': crashView('failed-runs', LATE_CRASHES, LONG_AXIS),
};
