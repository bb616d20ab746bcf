/** The checklist of the current step, and advice after a near miss. */
import { Square, SquareCheck } from 'lucide-preact';
import type { LabStep } from '../../../course/lab/lab.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import type { LabView } from './guide.ts';
import { reveal } from './reveal.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly step: LabStep;
  readonly view: LabView;
}

export function Goals({ lang, step, view: { checks, settled } }: Props) {
  const text = labTexts(lang);
  const goals = checks.flatMap(({ goal, isMet }) => (goal ? [{ label: goal[lang], isMet }] : []));
  const questions = step.questions?.length ?? 0;
  if (questions > 0) {
    const answered = settled.length;
    goals.push({
      label: text(questions > 1 ? 'answerMany' : 'answerOne', { answered, questions }),
      isMet: answered >= questions,
    });
  }
  return (
    <div aria-live="polite">
      <ul class="lab-goals" aria-label={text('goals')}>
        {goals.map(({ label, isMet }) => (
          <li key={label} data-met={isMet} aria-atomic="true">
            {isMet ? <SquareCheck /> : <Square />}
            <span>
              <span class="sr-only">{text(isMet ? 'met' : 'open')} </span>
              <Words text={label} />
            </span>
          </li>
        ))}
      </ul>
      {checks.map(({ id, warning }) =>
        warning ? (
          <p key={id} class="lab-warning" ref={reveal}>
            <Words text={warning[lang]} />
          </p>
        ) : null,
      )}
    </div>
  );
}
