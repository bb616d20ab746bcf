/** The page of an assigned quiz or exam. Its questions and their code are loaded when it opens. */
import type { TaskOf } from '../../../../course/assignment/assignment.ts';
import { useModule } from '../../../ui/frame/useModule.ts';
import { keptFragment } from '../links.ts';
import { assignmentTexts } from '../texts.ts';
import type { Kept } from './task-rows.ts';

interface Props {
  readonly kept: Kept;
  readonly title: string;
  readonly task: TaskOf<'quiz' | 'exam'>;
}

export function QuestionTask({ kept, title, task }: Props) {
  const text = assignmentTexts(kept.lang);
  const module = useModule(() => import('./questions/Questions.tsx'), true);
  return (
    <>
      <div class={task.kind === 'quiz' ? 'assignment-head learner-narrow' : 'assignment-head'}>
        <h2 tabIndex={-1}>{title}</h2>
        <a href={keptFragment(kept.id)}>{text('back')}</a>
      </div>
      {module ? <module.Questions {...{ kept, task }} /> : <p role="status">{text('loading')}</p>}
    </>
  );
}
