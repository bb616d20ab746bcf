/** The certificate of a passed attempt. Printing the page prints only this. */
import type { Attempt } from '../../../course/exam/attempt.ts';
import type { WrittenScore } from '../../../course/exam/blueprint.ts';
import { EXAM_RELEASE, metTasks, type PracticalResult, TASKS } from '../../../course/exam/tasks.ts';
import { spanText } from '../../../simulator/story/span-text.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { changeAttempt } from './actions.ts';
import './certificate.css';
import { dateText, examTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly attempt: Attempt;
  readonly score: WrittenScore;
  readonly result: PracticalResult;
}

export function Certificate({ lang, attempt, score, result }: Props) {
  const text = examTexts(lang);
  const { downtimeS = 0, lostS = 0 } = result.measured ?? {};
  const figures = [
    [text('written'), text('percent', { percent: Math.floor(score.percent) })],
    [text('practical'), text('countOf', { count: metTasks(result).length, total: TASKS.length })],
    [text('certificate.downtime'), spanText(downtimeS * 1000, lang)],
    [text('certificate.lost'), spanText(lostS * 1000, lang)],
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
            value={attempt.name ?? ''}
            onInput={({ currentTarget: { value } }) =>
              changeAttempt(attempt, (now) => ({ ...now, name: value }))
            }
          />
        </label>
        <button type="button" class="button button-primary" onClick={() => print()}>
          {text('certificate.print')}
        </button>
      </div>
      <div class="certificate">
        <p class="certificate-brand">Quorate</p>
        <h2>{text('certificate.title')}</h2>
        <p class="certificate-kind">{text('certificate.kind')}</p>
        <p class="certificate-name">{attempt.name}</p>
        <p>{text('certificate.text', { date: dateText(result.finishedAt, lang) })}</p>
        <dl>
          {figures.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        <p class="certificate-note">{text('certificate.software', { release: EXAM_RELEASE })}</p>
        <p class="certificate-note">{text('certificate.note')}</p>
      </div>
    </section>
  );
}
