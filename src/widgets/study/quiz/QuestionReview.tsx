/** A question whose answer is final: the verdict, the correct answer and the reasons. */
import { type Answer, finalGrade, isSkipped } from '../../../course/quiz/grade.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { Verdict } from './AnswerCard.tsx';
import type { QuestionProps } from './entry.ts';
import { QuestionFields } from './QuestionFields.tsx';
import { QuestionLinks } from './QuestionLinks.tsx';
import { quizTexts } from './texts.ts';

interface Props extends QuestionProps {
  readonly label: string;
  /** The learner's answer; undefined if the question was skipped. */
  readonly answer: Answer | undefined;
  /** The verdict to show for an older result that stored only the verdict, not the answer. */
  readonly storedVerdict?: 'right' | 'wrong' | undefined;
}

export function QuestionReview(props: Props) {
  const lang = useLang();
  const { question, storedVerdict } = props;
  const answer = isSkipped(question, props.answer) ? undefined : props.answer;
  const graded = finalGrade(question, answer, lang);
  const verdict = answer ? graded.verdict : storedVerdict;
  return (
    <div class="question" data-verdict={storedVerdict ?? graded.verdict}>
      <QuestionFields {...props} answer={answer} graded={graded} onChange={() => undefined}>
        <Verdict verdict={verdict} hint={verdict ? undefined : quizTexts(lang)('unanswered')} />
      </QuestionFields>
      <QuestionLinks question={question} />
    </div>
  );
}
