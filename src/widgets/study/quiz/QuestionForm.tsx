/** The form for one quiz question: the answer input, the Check button and, once answered, the explanations. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Answer, type Grade, grade } from '../../../course/quiz/grade.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Verdict } from './AnswerCard.tsx';
import type { QuestionProps } from './entry.ts';
import { blankAnswer, ungradableMessage } from './model.ts';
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
  const actionsRef = useRef<HTMLDivElement>(null);
  const formRef = useRef<HTMLFormElement>(null);
  const wasJustSubmitted = useRef(false);
  const submittedGrade = settled && grade(question, settled, lang);
  const graded = submittedGrade?.verdict === 'unclear' ? undefined : submittedGrade;
  const revealVerdict = () =>
    formRef.current?.querySelector('.question-verdict')?.scrollIntoView({ block: 'nearest' });
  // Move the focus from Check to the button that replaces it, so that Enter continues.
  useLayoutEffect(() => {
    if (!settled || !wasJustSubmitted.current) return;
    wasJustSubmitted.current = false;
    actionsRef.current?.querySelector('button')?.focus({ preventScroll: true });
    formRef.current?.scrollIntoView({ block: 'nearest' });
    revealVerdict();
  }, [settled]);
  useLayoutEffect(() => {
    if (unclear) revealVerdict();
  }, [unclear]);

  const change = (answer: Answer) => {
    setDraft(answer);
    setUnclear(undefined);
  };
  const check = () => {
    const draftGrade = grade(question, draft, lang);
    if (draftGrade.verdict === 'unclear') return setUnclear(draftGrade);
    wasJustSubmitted.current = true;
    onSettle(draft);
  };
  const shownGrade = graded ?? unclear;
  return (
    <form
      class="question"
      ref={formRef}
      noValidate
      data-verdict={shownGrade?.verdict}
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
      >
        <Verdict
          lang={lang}
          id={`${id}-verdict`}
          verdict={shownGrade?.verdict}
          hint={ungradableMessage(question, shownGrade, lang)}
        />
      </QuestionFields>
      {graded ? <QuestionLinks lang={lang} question={question} /> : null}
      <div class="quiz-actions" ref={actionsRef}>
        {settled ? (
          children
        ) : (
          <Button type="submit" isPrimary>
            {text('submit')}
          </Button>
        )}
      </div>
    </form>
  );
}
