/**
 * The certificate of a passed exam attempt. It lists only the skills that the attempt tested. Printing the page
 * prints only the certificate.
 */
import type { ComponentChildren } from 'preact';
import { type Attempt, gradeOf, repeatsOf } from '#course/exam/attempt.ts';
import type { WrittenScore } from '#course/exam/blueprint.ts';
import { hasIncidents, passedIncidents } from '#course/exam/incidents.ts';
import { EXAM_MAJOR_VERSION, metTasks, type PracticalResult, REPORTS, TASKS } from '#course/exam/tasks.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { changeAttempt } from './actions.ts';
import '../../ui/frame/prints-alone.css';
import './certificate.css';
import { Button } from '../../ui/controls/Button.tsx';
import { type ExamCourseData, ticketTitle } from './course.ts';
import { dateText, examTexts } from './texts.ts';
import { blockName } from './topic-names.ts';

interface Props {
  readonly course: ExamCourseData;
  readonly attempt: Attempt;
  /** The attempt's one-based number among the learner's attempts. */
  readonly number: number;
  readonly score: WrittenScore;
  readonly result: PracticalResult;
}

/** The maximum length of a name at full size. A longer name is set in smaller type. */
const FULL_SIZE_NAME_LENGTH_MAX = 32;

type Rows = readonly (readonly [name: string, value: string])[];

function List({ rows }: { readonly rows: Rows }) {
  return (
    <dl>
      {rows.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

interface PartProps {
  readonly title: string;
  readonly total?: string;
  readonly rows: Rows;
  readonly children?: ComponentChildren;
}

function Part({ title, total, rows, children }: PartProps) {
  return (
    <div class="certificate-part">
      <h3>
        {title} <span>{total}</span>
      </h3>
      <List rows={rows} />
      {children}
    </div>
  );
}

function Parts({ course, attempt, score, result }: Props) {
  const lang = useLang();
  const text = examTexts(lang);
  const countOf = (count: number, total: number) => text('countOf', { count, total });
  const skillStatusText = (isDemonstrated: boolean) =>
    text(isDemonstrated ? 'certificate.shown' : 'certificate.notShown');
  const { measured } = result;
  return (
    <div class="certificate-parts">
      <Part
        title={text('written')}
        total={text('score', { right: score.right, total: score.total, percent: Math.floor(score.percent) })}
        rows={score.blocks.map(({ block, right, total }) => [blockName(lang, block), countOf(right, total)])}
      />
      <Part
        title={text('build')}
        total={text('tasksMet', { met: metTasks(result).length, total: TASKS.length })}
        rows={course.tasks.map(({ id, title }) => [title, skillStatusText(result.met.includes(id))])}
      />
      {measured ? (
        <Part
          title={text('certificate.measured')}
          rows={REPORTS.map((report) => [
            text(report),
            text('seconds', { seconds: String(Math.round(measured[report])) }),
          ])}
        />
      ) : null}
      {hasIncidents(attempt) ? (
        <Part
          title={text('incidents')}
          rows={passedIncidents(attempt).map(({ drill }) => [
            ticketTitle(course, drill),
            text('certificate.fixed'),
          ])}
        >
          <p class="certificate-note">{text('certificate.incidents')}</p>
        </Part>
      ) : null}
    </div>
  );
}

export function Certificate(props: Props) {
  const lang = useLang();
  const { course, attempt, number, result } = props;
  const text = examTexts(lang);
  const { name = '' } = attempt;
  const repeats = repeatsOf(attempt);
  const date = dateText((gradeOf(attempt) ?? result).finishedAt, lang);
  const facts: Rows = [
    [text('certificate.attempt'), text('certificate.number', { number })],
    ...(repeats ? [[text('certificate.repeats'), text('certificate.repeatCounts', repeats)] as const] : []),
    [text('certificate.length'), text('certificate.hours', { hours: course.hours })],
  ];
  return (
    <section class="exam-certificate">
      <div class="button-row">
        <label>
          {text('certificate.name')}{' '}
          <input
            class="input"
            type="text"
            autocomplete="name"
            maxLength={80}
            value={name}
            onInput={({ currentTarget: { value } }) =>
              changeAttempt(attempt, (now) => ({ ...now, name: value }))
            }
          />
        </label>
        <Button isPrimary onClick={() => print()}>
          {text('certificate.print')}
        </Button>
      </div>
      <div class="certificate prints-alone">
        <div class="certificate-head">
          <p class="certificate-brand">Quorate</p>
          <h2>{text('certificate.title')}</h2>
          <p class="certificate-kind">{text('certificate.kind')}</p>
          <p class="certificate-name" data-long={name.length > FULL_SIZE_NAME_LENGTH_MAX}>
            {name}
          </p>
          <p>{text('certificate.text', { date })}</p>
        </div>
        <Parts {...props} />
        <div class="certificate-foot">
          <List rows={facts} />
          <p class="certificate-note">
            {text('certificate.software', { release: EXAM_MAJOR_VERSION })} {text('certificate.note')}
          </p>
        </div>
      </div>
    </section>
  );
}
