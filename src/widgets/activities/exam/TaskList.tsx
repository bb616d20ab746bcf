/** Tasks of the practical part, and which of them are done. */
import { Square, SquareCheck } from 'lucide-preact';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { examTexts } from './texts.ts';

type Tasks = readonly Pick<Step, 'id' | 'task'>[];

interface Props {
  readonly lang: Lang;
  readonly tasks: Tasks;
  readonly met: readonly string[];
}

export function TaskList({ lang, tasks, met }: Props) {
  const text = examTexts(lang);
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
