/** The form for one quiz question: the answer input, the Check button and, once answered, the explanations. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Answer, type Grade, grade } from '../../../course/quiz/grade.ts';
import type { QuestionProps } from './entry.ts';
import { blankAnswer, verdictSentence } from './model.ts';
import { QuestionFields } from './QuestionFields.tsx';
import { QuestionLinks } from './QuestionLinks.tsx';
import { quizTexts } from './texts.ts';

interface Props extends QuestionProps {
  /** A label above the question, such as its number. */
  readonly label: string;
  /** The submitted answer; undefined while the question is open. */
  readonly settled: Answer | undefined;
  readonly onSettle: (answer: Answer) => void;
  /** The buttons that replace Check once the question is answered. */
  readonly children?: ComponentChildren;
}

export function QuestionForm({ lang, id, question, seed, label, settled, onSettle, children }: Props) {
  const text = quizTexts(lang);
  const [draft, setDraft] = useState<Answer>(() => blankAnswer(question, seed));
  const [unclear, setUnclear] = useState<Grade>();
  const after = useRef<HTMLDivElement>(null);
  const settledNow = useRef(false);
  const given = settled && grade(question, settled, lang);
  const graded = given?.verdict === 'unclear' ? undefined : given;
  // Move the focus from Check to the button that replaces it, so that Enter continues.
  useLayoutEffect(() => {
    if (!settled || !settledNow.current) return;
    settledNow.current = false;
    after.current?.querySelector('button')?.focus();
    // The explanations push the verdict down, and a button that already has the focus does not scroll.
    after.current?.scrollIntoView({ block: 'nearest' });
  }, [settled]);

  const change = (answer: Answer) => {
    setDraft(answer);
    setUnclear(undefined);
  };
  const check = () => {
    const found = grade(question, draft, lang);
    if (found.verdict === 'unclear') return setUnclear(found);
    settledNow.current = true;
    onSettle(draft);
  };
  const said = graded ?? unclear;
  return (
    <form
      class="question"
      noValidate
      data-verdict={said?.verdict}
      onSubmit={(event) => {
        event.preventDefault();
        if (!settled) check();
      }}
    >
      <QuestionFields
        lang={lang}
        id={id}
        question={question}
        seed={seed}
        label={label}
        answer={settled ?? draft}
        graded={graded}
        onChange={change}
      />
      <p class="question-verdict" id={`${id}-verdict`} role="status">
        {said ? verdictSentence(question, said, lang) : ''}
      </p>
      {graded ? <QuestionLinks lang={lang} question={question} /> : null}
      <div class="quiz-actions" ref={after}>
        {settled ? (
          children
        ) : (
          <button type="submit" class="button button-primary">
            {text('submit')}
          </button>
        )}
      </div>
    </form>
  );
}
