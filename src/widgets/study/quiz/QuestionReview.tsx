/** A question whose answer is final: the verdict, the correct answer and the reasons. */
import { type Answer, finalGrade, isSkipped } from '../../../course/quiz/grade.ts';
import type { QuestionProps } from './entry.ts';
import { QuestionFields } from './QuestionFields.tsx';
import { QuestionLinks } from './QuestionLinks.tsx';
import { quizTexts } from './texts.ts';

interface Props extends QuestionProps {
  readonly label: string;
  /** Undefined if the question was skipped. */
  readonly answer: Answer | undefined;
}

export function QuestionReview(props: Props) {
  const { lang, id, question } = props;
  const answer = isSkipped(question, props.answer) ? undefined : props.answer;
  const graded = finalGrade(question, answer, lang);
  return (
    <div class="question" data-verdict={graded.verdict}>
      <QuestionFields {...props} answer={answer} graded={graded} onChange={() => undefined} />
      <p class="question-verdict" id={`${id}-verdict`}>
        {quizTexts(lang)(answer ? graded.verdict : 'unanswered')}
      </p>
      <QuestionLinks lang={lang} question={question} />
    </div>
  );
}
