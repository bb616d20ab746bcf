/** The page of an assigned quiz or exam. Its questions and their code are loaded when it opens. */
import type { TaskOf } from '#course/assignment/assignment.ts';
import { useModule } from '../../../ui/frame/useModule.ts';
import { savedAssignmentFragment } from '../links.ts';
import { assignmentTexts } from '../texts.ts';
import type { AssignmentContext } from './task-rows.ts';

interface Props {
  readonly context: AssignmentContext;
  readonly title: string;
  readonly task: TaskOf<'quiz' | 'exam'>;
}

export function QuestionTask({ context, title, task }: Props) {
  const text = assignmentTexts(context.lang);
  const module = useModule(() => import('./questions/Questions.tsx'), true);
  return (
    <>
      <div class={task.kind === 'quiz' ? 'assignment-head learner-narrow' : 'assignment-head'}>
        <h2 tabIndex={-1}>{title}</h2>
        <a href={savedAssignmentFragment(context.id)}>{text('back')}</a>
      </div>
      {module ? <module.Questions context={context} task={task} /> : <p role="status">{text('loading')}</p>}
    </>
  );
}
