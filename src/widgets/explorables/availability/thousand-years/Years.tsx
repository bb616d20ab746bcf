/** A Monte Carlo simulation of years of random failures on three architectures. */
import { formatHours } from '#availability/notation/duration.ts';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { architectures } from '#course/three-architectures/architectures.ts';
import { Choice, Disclosure, JobBar, LinkedFrame, useLang, withErrorBoundary } from '../../../authoring.ts';
import { comparisonTexts } from '../three-architectures/texts.ts';
import { Bars, Counts } from './Distribution.tsx';
import { ANSWERS, outageFreeYearsAnswer } from './guess.ts';
import { MeanTable } from './MeanTable.tsx';
import { commonShares, witnessMonitoringModes, yearCounts } from './settings.ts';
import { yearsTexts } from './texts.ts';
import { useYears } from './useYears.ts';
import './years.css';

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
