/** A question and the fields for its answer. It shows no feedback unless it is given a grade. */
import type { ComponentChildren } from 'preact';
import type { Answer, SettledGrade } from '../../../course/quiz/grade.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { Entry } from './Entry.tsx';
import type { QuestionProps } from './entry.ts';
import { blankAnswer } from './model.ts';
import { QuestionFieldset } from './QuestionFieldset.tsx';
import { TerminalText } from './TerminalText.tsx';
import { quizTexts } from './texts.ts';

interface Props extends QuestionProps {
  /** A label shown above the question, such as its number. */
  readonly label?: string | undefined;
  /** The current answer; undefined until the learner has entered something. */
  readonly answer: Answer | undefined;
  readonly graded?: SettledGrade | undefined;
  /** The verdict, shown between the question and the answers. */
  readonly children?: ComponentChildren;
  readonly onChange: (answer: Answer) => void;
}

export function QuestionFields({ label, answer, graded, children, ...props }: Props) {
  const lang = useLang();
  const { question, seed } = props;
  return (
    <QuestionFieldset label={label} question={question.question}>
      {question.type === 'read-output' ? (
        <TerminalText label={quizTexts(lang)('output')} output={question.output} />
      ) : null}
      {children}
      <Entry {...props} answer={answer ?? blankAnswer(question, seed)} graded={graded} />
    </QuestionFieldset>
  );
}
