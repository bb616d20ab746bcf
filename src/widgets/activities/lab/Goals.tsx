/** The checklist of the current step, and advice after a near miss. */

import { Square, SquareCheck } from 'lucide-preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { reveal } from '../../workbench/guide/reveal.ts';
import type { LabView } from './guide.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly step: Step;
  readonly view: LabView;
}

export function Goals({ lang, step, view: { settled, warnings, ...view } }: Props) {
  const text = labTexts(lang);
  const goals = view.goals.map((goal) => ({ label: goal.text, isMet: goal.isMet }));
  const questions = step.questions.length;
  if (questions > 0) {
    const answered = settled.length;
    goals.push({
      label: text(questions > 1 ? 'answerMany' : 'answerOne', { answered, questions }),
      isMet: answered >= questions,
    });
  }
  const list = useRef<HTMLUListElement>(null);
  const reached = goals.filter(({ isMet }) => isMet).length;
  useLayoutEffect(() => reveal(reached > 0 && !view.isReached ? list.current : null), [reached]);
  return (
    <div aria-live="polite">
      <ul class="lab-goals" aria-label={text('goals')} ref={list}>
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
      {warnings.map((warning) => (
        <p key={warning.id} class="lab-warning" ref={reveal}>
          <Words text={'text' in warning ? warning.text : text('wrongHost', { ...warning })} />
        </p>
      ))}
    </div>
  );
}
