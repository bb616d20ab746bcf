/** The ten tasks of the practical part, and which of them are done. */
import { Square, SquareCheck } from 'lucide-preact';
import { type Assignment, TASKS } from '../../../course/exam/tasks.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { examTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly assignment: Assignment;
  readonly met: readonly string[];
}

export function TaskList({ lang, assignment, met }: Props) {
  const text = examTexts(lang);
  return (
    <ol class="exam-tasks">
      {TASKS.map((task) => (
        <li key={task} data-met={met.includes(task)}>
          {met.includes(task) ? <SquareCheck /> : <Square />}
          <span>
            <span class="sr-only">{text(met.includes(task) ? 'met' : 'open')} </span>
            <Words text={text(`task.${task}`, assignment)} />
          </span>
        </li>
      ))}
    </ol>
  );
}
