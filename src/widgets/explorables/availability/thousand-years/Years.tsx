/** A Monte Carlo simulation of years of random failures on three architectures. */

import { useLayoutEffect, useState } from 'preact/hooks';
import { formatHours } from '#availability/notation/duration.ts';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { type Architecture, architectures } from '#course/three-architectures/architectures.ts';
import {
  Choice,
  Disclosure,
  JobBar,
  LinkedFrame,
  useJob,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { comparisonTexts } from '../three-architectures/texts.ts';
import { Bars, Counts } from './Distribution.tsx';
import { MeanTable } from './MeanTable.tsx';
import { type DowntimeStatistics, expectations, summarise, type YearsPart } from './model.ts';
import {
  commonShares,
  requestOf,
  witnessMonitoringModes,
  type YearsRequest,
  yearCounts,
  yearsCodec,
} from './settings.ts';
import { yearsTexts } from './texts.ts';
import './years.css';

const SHARES = { third: 1 / 3, most: 0.7, all: 1 } as const;
const ANSWERS = ['third', 'most', 'all'] as const;

/**
 * Answers the prediction question with the nearest option: in what share of the simulated years does the two-node
 * cluster have no outage? Undefined without a simulation.
 */
export function outageFreeYearsAnswer(simulated: DowntimeStatistics | undefined) {
  if (!simulated) return undefined;
  const distance = (answer: (typeof ANSWERS)[number]) =>
    Math.abs(SHARES[answer] - (simulated.counts[0] ?? 0) / simulated.years);
  return ANSWERS.toSorted((a, b) => distance(a) - distance(b))[0];
}

/** Holds the settings of the thousand-year simulation, runs it in the worker and collects the results. */
function useYears(id: string) {
  const linked = useLinkedSettings(yearsCodec(id));
  const job = useJob<YearsRequest, YearsPart>('years');
  const [seed, setSeed] = useState(1);
  const request = requestOf(linked.settings, seed);
  // A layout effect clears the job immediately, so that it cannot cancel a run started just after the change.
  useLayoutEffect(job.clear, [JSON.stringify(request.rates), request.years]);
  const downtimesOf = (architecture: Architecture) =>
    job.parts.filter((part) => part.architecture === architecture).flatMap(({ downtimes }) => downtimes);
  const rows = expectations(linked.settings).map((expectation) => {
    const downtimes = downtimesOf(expectation.architecture);
    return { ...expectation, downtimes, simulated: summarise(downtimes) };
  });
  /**
   * Starts the simulation. It keeps the seed after a change of settings, and uses a new one when repeating a finished
   * run.
   */
  const play = () => {
    const next = job.phase === 'done' ? seed + 1 : seed;
    setSeed(next);
    // Report the start as a change of settings, because the lesson's prediction question waits for an action by the
    // reader.
    linked.change(linked.settings);
    job.run({ ...request, seed: next });
  };
  return { linked, job, rows, request, play };
}

function Years({ id = 'years' }: { readonly id?: string }) {
  const lang = useLang();
  const text = yearsTexts(lang);
  const { linked, request, job, rows, play } = useYears(id);
  const { field } = linked;
  const { phase } = job;
  const current = rows.findLast(({ simulated }) => simulated) ?? rows[0];
  const done = rows.reduce((sum, { downtimes }) => sum + downtimes.length, 0);
  const number = (value: number) => formatNumber(value, lang, exact);
  const dual = rows.find(({ architecture }) => architecture === 'dual-node');
  const summary =
    phase === 'done' && dual?.simulated
      ? text('happened.done', {
          none: number(dual.simulated.counts[0] ?? 0),
          years: number(dual.simulated.years),
          mean: formatHours(dual.simulated.meanHours, lang),
          worst: formatHours(Math.max(...dual.downtimes), lang),
        })
      : text(`happened.${phase}`);
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      stageClass="widget-stack years"
      guess={{
        options: Object.fromEntries(ANSWERS.map((answer) => [answer, text(`guess.${answer}`)])),
        outcome: outageFreeYearsAnswer(phase === 'done' ? dual?.simulated : undefined),
      }}
      more={
        <>
          <div class="years-controls">
            <Choice
              {...field('years')}
              legend={text('years')}
              options={yearCounts.map((value) => ({ value, label: number(Number(value)) }))}
            />
            <Choice
              {...field('common')}
              legend={text('common')}
              options={commonShares.map((value) => ({ value, label: `${value}\u202f%` }))}
            />
            <Choice
              {...field('witness')}
              legend={text('witness')}
              options={witnessMonitoringModes.map((value) => ({ value, label: text(`witness.${value}`) }))}
            />
          </div>
          <MeanTable rows={rows} beside="formula" />
          <Counts rows={rows} />
          <Disclosure title={text('talk')}>
            <MeanTable rows={rows} beside="slide" />
          </Disclosure>
        </>
      }
      summary={summary}
    >
      <Bars rows={rows} />
      <JobBar
        phase={phase}
        progress={done / (request.years * architectures.length)}
        label={text('progress', {
          architecture: comparisonTexts(lang)(`architecture.${current?.architecture ?? 'single-node'}`),
          years: number(current?.downtimes.length ?? 0),
          all: number(request.years),
        })}
        buttonLabels={{
          start: text('start', { years: number(request.years) }),
          cancel: text('cancel'),
          again: text('again'),
        }}
        cancel={job.cancel}
        run={play}
      />
    </LinkedFrame>
  );
}

export default withErrorBoundary(Years);
