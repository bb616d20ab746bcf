/** The questions of the current step, asked one at a time. */
import type { Answer } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { announced } from '../../ui/announce/announced.ts';
import { reveal } from '../../workbench/task-pane/reveal.ts';
import { Answered } from './Answered.tsx';
import { LabQuestion } from './LabQuestion.tsx';

interface Props {
  /** Prefix of the fields' ids; unique on the page. */
  readonly id: string;
  readonly questions: readonly LocalQuestion[];
  readonly answered: readonly string[];
  /** The id of the question whose answer the learner has asked to see. */
  readonly revealed: string | undefined;
  /**
   * Whether to scroll to the first question when it appears. Set this if it appears only after the learner has read
   * the task.
   */
  readonly isInView?: boolean;
  readonly onRight: (question: string, answer: Answer) => void;
  readonly onWrong: () => void;
}

export function Questions({ id, questions, answered, revealed, isInView, onRight, onWrong }: Props) {
  const answeredQuestions = questions.filter((asked) => answered.includes(asked.id));
  const open = questions.find((asked) => !answeredQuestions.includes(asked));
  return (
    <>
      {answeredQuestions.map((asked) => (
        <Answered key={asked.id} question={asked} />
      ))}
      {open ? (
        <LabQuestion
          key={`${id}-${open.id}`}
          id={`${id}-${open.id}`}
          question={open}
          isInView={isInView || answeredQuestions.length > 0}
          onRight={(answer) => onRight(open.id, answer)}
          onWrong={onWrong}
        />
      ) : null}
      <div role="status" {...announced}>
        {open && open.id === revealed ? (
          <div ref={reveal}>
            <Answered question={open} isRevealed />
          </div>
        ) : null}
      </div>
    </>
  );
}
