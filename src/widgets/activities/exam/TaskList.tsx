/** Tasks of the practical part, and which of them are done. */
import { Square, SquareCheck } from 'lucide-preact';
import type { Step } from '#course/exercise/exercise.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { examTexts } from './texts.ts';

type Tasks = readonly Pick<Step, 'id' | 'task'>[];

interface Props {
  readonly tasks: Tasks;
  readonly met: readonly string[];
}

export function TaskList({ tasks, met }: Props) {
  const text = examTexts(useLang());
  return (
    <ol class="exam-tasks">
      {tasks.map(({ id, task }) => (
        <li key={id} data-met={met.includes(id)}>
          {met.includes(id) ? <SquareCheck /> : <Square />}
          <span>
            <span class="sr-only">{text(met.includes(id) ? 'met' : 'open')} </span>
            <InlineMarkdown text={task} />
          </span>
        </li>
      ))}
    </ol>
  );
}
