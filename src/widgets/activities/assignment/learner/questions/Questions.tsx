/** Connects an assigned quiz or exam to its questions and to the saved progress. */
import type { TaskOf } from '#course/assignment/assignment.ts';
import { workKey } from '#course/assignment/saved.ts';
import { readEntry, withEntry } from '#course/progress/saved-progress.ts';
import { readQuestionWork, writeQuestionWork } from '#course/quiz/question-work.ts';
import { WithQuestions } from '../../../../study/quiz/WithQuestions.tsx';
import { progressStore } from '../../../../ui/progress/store.ts';
import { savedAssignmentFragment } from '../../links.ts';
import { assignmentTexts } from '../../texts.ts';
import type { AssignmentContext } from '../task-rows.ts';
import { AssignedExam } from './AssignedExam.tsx';
import { AssignedQuiz } from './AssignedQuiz.tsx';
import type { QuestionSheet } from './sheet.ts';

interface Props {
  readonly context: AssignmentContext;
  readonly task: TaskOf<'quiz' | 'exam'>;
}

export function Questions({ context: { lang, syllabus, record, id }, task }: Props) {
  const text = assignmentTexts(lang);
  const key = workKey(id, task.id);
  const work = readQuestionWork(readEntry(record, 'runs', key));
  const change: QuestionSheet['change'] = (edit) =>
    progressStore.update((latest) => {
      const changed = edit(readQuestionWork(readEntry(latest, 'runs', key)));
      return withEntry(latest, 'runs', key, writeQuestionWork(changed), Date.now());
    });
  const assigned = [...new Set(task.questions)];
  const View = task.kind === 'quiz' ? AssignedQuiz : AssignedExam;
  return (
    <WithQuestions keys={assigned} modules={syllabus.modules.map((module) => module.id)}>
      {(questions) => {
        const keys = assigned.filter((one) => questions.has(one));
        if (keys.length === 0) return <p class="assignment-warning">{text('unknownTask')}</p>;
        return (
          <>
            {keys.length < assigned.length && (
              <p class="assignment-warning">
                {text('unknownQuestions', { known: keys.length, count: assigned.length })}
              </p>
            )}
            <View
              keys={keys}
              questions={questions}
              work={work}
              change={change}
              seed={task.seed}
              backHref={savedAssignmentFragment(id)}
            />
          </>
        );
      }}
    </WithQuestions>
  );
}
