/**
 * Shows the pre-copy rounds of a live migration, and how memory size, bandwidth and dirty rate decide whether it
 * completes.
 */

import { formatNumber } from '#availability/notation/format-number.ts';
import type { MigrationPlan } from '#course/models/cluster/migration-plan.ts';
import { gibPerSecond } from '#course/models/cluster/precopy.ts';
import {
  Chart,
  Checkbox,
  ClickerSteps,
  Cursor,
  Lane,
  LinkedFrame,
  Player,
  type Plot,
  Presets,
  Slider,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
  withUnit,
} from '../../../authoring.ts';
import '../timed.css';
import { Memory } from './Memory.tsx';
import './migration.css';
import { answerOf, migrationStateAt, planOf, positionAt } from './model.ts';
import { codec, PRESETS, RANGES } from './settings.ts';
import { describeMigration, migrationTexts } from './texts.ts';

/** Draws each pre-copy round as a bar whose width is its duration and whose height is the data sent. */
function Rounds({ plan, plot }: { readonly plan: MigrationPlan; readonly plot: Plot }) {
  const text = migrationTexts(useLang());
  return (
    <>
      {plan.rounds.map(({ startS, lengthS, sentGiB, throttle }, index) => {
        const height = Math.max(1, plot.bottom - plot.y(sentGiB));
        const labels = height < 18 ? [] : [text('phase.copy', { round: index + 1 }), String(index + 1)];
        const span = {
          from: startS,
          to: startS + lengthS,
          labels,
          tone: throttle > 0 ? 'degraded' : 'healthy',
        } as const;
        return <Lane key={index} plot={plot} y={plot.bottom - height} height={height} spans={[span]} />;
      })}
      {plan.pauseS === undefined ? (
        <text class="lane-strong" x={plot.right} y={plot.y(plan.restGiB / 2)} text-anchor="end">
          …
        </text>
      ) : (
        <g data-tone="degraded" transform={`translate(${plot.x(plan.copyS)} ${plot.bottom})`}>
          <rect
            class="lane-solid"
            y={plot.top - plot.bottom - 8}
            width={2}
            height={plot.bottom - plot.top + 8}
          />
          <text class="lane-strong lane-halo" x={8} y={plot.top - plot.bottom - 14} text-anchor="end">
            {text('chart.pause', { pause: Math.round(plan.pauseS * 1000) })}
          </text>
        </g>
      )}
    </>
  );
}

/**
 * The settings that a presenter's clicker steps through: the first preset until its migration ends, then the other
 * presets.
 */
const STEPS = [
  ...[PRESETS.busy.at, 70, RANGES.at.max].map((at) => ({ ...PRESETS.busy, at })),
  ...Object.values(PRESETS).slice(1),
];

function MigrationExplorer() {
  const lang = useLang();
  const text = migrationTexts(lang);
  const linked = useLinkedSettings(codec);
  const { settings } = linked;
  const slider = (key: 'ram' | 'network' | 'dirty', valueText: string) => (
    <Slider label={text(key)} {...linked.field(key)} valueText={valueText} range={RANGES[key]} />
  );
  const plan = planOf(settings);
  const moment = migrationStateAt(plan, settings.ram, settings.at);
  const format = (value: number) => formatNumber(value, lang);
  const bandwidth = withUnit(lang, gibPerSecond(settings.network), 'GiB/s');
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      stageClass="drawing widget-stack widget-pinned timed"
      summary={describeMigration(lang, plan)}
      guess={{
        options: { longer: text('guess.longer'), never: text('guess.never') },
        outcome: answerOf(settings),
      }}
      more={
        <>
          <Presets
            linked={linked}
            presets={PRESETS}
            label={(name) => text(`preset.${name}`)}
            isCurrent={(preset) => linked.holds({ ...preset, at: settings.at })}
          />
          <div class="timed-controls">
            {slider('dirty', withUnit(lang, settings.dirty, 'GiB/s'))}
            {slider('ram', withUnit(lang, settings.ram, 'GiB'))}
          </div>
        </>
      }
    >
      <Memory moment={moment} />
      <div class="mx-bottom">
        <Chart
          description={text('chart.description', {
            first: format(settings.ram),
            rest: format(plan.restGiB),
          })}
          x={{ domain: [0, plan.copyS * 1.05], label: text('chart.x'), format }}
          y={{
            domain: [0, settings.ram * 1.2],
            ticks: [0, settings.ram / 2, settings.ram],
            label: text('chart.y'),
            format,
          }}
          height={160}
          onPick={(seconds) => linked.update({ at: positionAt(plan, seconds) })}
        >
          {(plot) => (
            <>
              <Cursor x={plot.x(moment.seconds)} top={plot.top + 4} bottom={plot.bottom} />
              <Rounds plan={plan} plot={plot} />
            </>
          )}
        </Chart>
        <div class="mx-controls">
          <Player
            text={text}
            {...linked.field('at')}
            valueText={`${text(`phase.${moment.phase}`, { round: moment.round + 1 })}, ${withUnit(lang, moment.seconds, 's')}`}
            max={RANGES.at.max}
          />
          <div class="timed-controls">
            {slider('network', `${withUnit(lang, settings.network, 'Gbit/s')} (${bandwidth})`)}
            <Checkbox
              label={text('throttle')}
              value={settings.throttle === 1}
              onChange={(isOn) => linked.update({ throttle: Number(isOn) })}
            />
          </div>
        </div>
      </div>
      <ClickerSteps values={STEPS} current={STEPS.find(linked.holds)} onChange={linked.change} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(MigrationExplorer);
