/** A question and the fields for its answer. It shows no feedback unless it is given a grade. */
import type { ComponentChildren } from 'preact';
import type { Answer, SettledGrade } from '#course/quiz/grade.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useScrollStop } from '../../ui/frame/useScrollStop.ts';
import { Entry } from './Entry.tsx';
import type { QuestionProps } from './entry.ts';
import { blankAnswer } from './model.ts';
import { QuestionFieldset } from './QuestionFieldset.tsx';
import { quizTexts } from './texts.ts';

/** Shows terminal output verbatim. It scrolls horizontally, also by keyboard. */
function TerminalText({ label, output }: { readonly label: string; readonly output: string }) {
  const { ref, tabIndex } = useScrollStop<HTMLPreElement>();
  return (
    <figure class="quiz-terminal">
      <figcaption class="question-hint">{label}</figcaption>
      <pre class="question-output" ref={ref} tabIndex={tabIndex}>
        {output}
      </pre>
    </figure>
  );
}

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
