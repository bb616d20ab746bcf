/** Instructions for measuring a failover, and the input fields for downtime and data loss. */
import { type Reports, TOLERANCE_S } from '#course/exam/tasks.ts';
import { gradeNumber } from '#course/quiz/grade-number.ts';
import type { Lang } from '#i18n/language.ts';
import { CLIENT_LOG } from '#shell/client-log-location.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown, Paragraph } from '../../ui/text/InlineMarkdown.tsx';
import { examTexts } from './texts.ts';

interface Props {
  /** A sentence that names the graded failover, or says that there is none yet. */
  readonly status: string;
  readonly hasFailover: boolean;
  /** The measurements that the learner has not yet got right. */
  readonly asked: readonly (keyof Reports)[];
  readonly reports: Reports;
  readonly onChange: (report: keyof Reports, typed: string) => void;
}

function isInvalidDuration(typed: string, lang: Lang): boolean {
  const verdict = gradeNumber(typed, { value: 0, tolerance: 0, unit: 's' }, lang);
  return typed.trim() !== '' && verdict !== 'right' && verdict !== 'wrong';
}

export function Measurements({ status, hasFailover, asked, reports, onChange }: Props) {
  const lang = useLang();
  const text = examTexts(lang);
  return (
    <div class="exam-reports">
      <p role="status" class="guide-task">
        <InlineMarkdown text={status} />
      </p>
      {hasFailover ? null : <p>{text('measure.cut')}</p>}
      <Paragraph text={text('measure.log', CLIENT_LOG)} />
      {asked.map((report) => (
        <div key={report}>
          <label>
            {text(`report.${report}`, { tolerance: TOLERANCE_S[report] })}
            <input
              class="input"
              type="text"
              autocomplete="off"
              maxLength={40}
              value={reports[report]}
              aria-invalid={isInvalidDuration(reports[report], lang)}
              onInput={({ currentTarget: { value } }) => onChange(report, value)}
            />
          </label>
          <p role="status">{isInvalidDuration(reports[report], lang) ? text('notDuration') : ''}</p>
          <Paragraph class="guide-note" text={text(`measure.${report}`)} />
        </div>
      ))}
    </div>
  );
}
