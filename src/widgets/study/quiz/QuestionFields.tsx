/** A question and the fields for its answer. It shows no feedback unless it is given a grade. */
import type { ComponentChildren } from 'preact';
import type { Answer, SettledGrade } from '../../../course/quiz/grade.ts';
import { Entry } from './Entry.tsx';
import type { QuestionProps } from './entry.ts';
import { blankAnswer } from './model.ts';
import './quiz.css';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { TerminalText } from './TerminalText.tsx';
import { quizTexts } from './texts.ts';

interface Props extends QuestionProps {
  /** A label shown above the question, such as its number. */
  readonly label: string;
  /** The current answer; undefined until the learner has entered something. */
  readonly answer: Answer | undefined;
  readonly graded?: SettledGrade | undefined;
  /** The verdict, shown between the question and the answers. */
  readonly children?: ComponentChildren;
  readonly onChange: (answer: Answer) => void;
}

export function QuestionFields({ label, answer, graded, children, ...props }: Props) {
  const { lang, question, seed } = props;
  return (
    <fieldset onKeyDown={chooseByDigit}>
      <legend tabIndex={-1}>
        <span class="question-label">{label}</span>
        <span class="quiz-question">
          <InlineMarkdown text={question.question} />
        </span>
      </legend>
      {question.type === 'read-output' ? (
        <TerminalText label={quizTexts(lang)('output')} output={question.output} />
      ) : null}
      {children}
      <Entry {...props} answer={answer ?? blankAnswer(question, seed)} graded={graded} />
    </fieldset>
  );
}

/** Selects an option when its digit key (1 to 9) is pressed, unless a text field or drop-down list has the focus. */
function chooseByDigit(event: KeyboardEvent) {
  const { target, currentTarget, key } = event;
  if (!(currentTarget instanceof HTMLElement) || !/^[1-9]$/.test(key)) return;
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  if (target instanceof HTMLSelectElement || (target instanceof HTMLInputElement && target.type === 'text'))
    return;
  const input = currentTarget.querySelector<HTMLInputElement>(`input[data-digit="${key}"]:not(:disabled)`);
  if (!input) return;
  event.preventDefault();
  input.focus();
  input.click();
}
