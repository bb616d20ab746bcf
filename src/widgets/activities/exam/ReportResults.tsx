/**
 * Shows whether the candidate reported the downtime and the data loss correctly. A wrong value is explained with the
 * times of the failover.
 */
import { MISTAKES, type PracticalResult, REPORTS, type Reports } from '#course/exam/tasks.ts';
import type { FailoverTimes } from '#course/exercise/facts/failovers.ts';
import type { Lang } from '#i18n/language.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { examTexts } from './texts.ts';

interface Props {
  readonly reports: Reports;
  readonly result: PracticalResult;
}

function calculationText(lang: Lang, report: keyof Reports, times: FailoverTimes): string {
  const { lostFromS, cutS, startedS, backS } = times;
  const [from, to] = report === 'downtimeS' ? [cutS, backS] : [lostFromS, cutS];
  const values = { from: String(from), to: String(to), seconds: String(to - from), boot: backS - startedS };
  return examTexts(lang)(from === to ? 'calculation.noLoss' : `calculation.${report}`, values);
}

export function ReportResults({ reports, result: { measured, isRight, times, mistakes } }: Props) {
  const lang = useLang();
  const text = examTexts(lang);
  if (!measured) return <p>{text('noFailover')}</p>;
  return (
    <>
      {REPORTS.map((report) => {
        const mistake = MISTAKES.find((one) => one === mistakes?.[report]);
        if (mistake === 'noFailover')
          return <p key={report}>{`${text(report)}: ${text('mistake.noFailover')}`}</p>;
        return (
          <div key={report} class="exam-report">
            <p data-right={isRight[report]}>
              {text(isRight[report] ? 'reportRight' : 'reportWrong', {
                name: text(report),
                typed: reports[report].trim() || '–',
                seconds: String(Math.round(measured[report])),
              })}
            </p>
            {mistake && times ? (
              <p>
                <InlineMarkdown
                  text={`${calculationText(lang, report, times)} ${text(`mistake.${mistake}`)}`}
                />
              </p>
            ) : null}
          </div>
        );
      })}
    </>
  );
}
