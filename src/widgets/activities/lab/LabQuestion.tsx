/** A lab question with unlimited retries. A wrong answer gets feedback on the likely misconception. */

import { useLayoutEffect, useState } from 'preact/hooks';
import { type Answer, type Grade, grade } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { Verdict } from '../../study/quiz/AnswerCard.tsx';
import { Entry } from '../../study/quiz/Entry.tsx';
import { blankAnswer, ungradableMessage } from '../../study/quiz/model.ts';
import { useLang } from '../../ui/frame/lang.ts';
import '../../study/quiz/quiz.css';
import { quizTexts } from '../../study/quiz/texts.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { reveal } from '../../workbench/task-pane/reveal.ts';
import { wrongAnswerFeedback } from './answer-feedback.ts';

interface Props {
  /** The prefix of the form's element ids; must be unique on the page. */
  readonly id: string;
  readonly question: LocalQuestion;
  /** Scrolls the task pane to the question when it appears. */
  readonly isInView: boolean;
  readonly onRight: (answer: Answer) => void;
  readonly onWrong: () => void;
}

const SEED = 0;
const FORM_ID = 'lab-question';

/** Submits the question from the task pane's row of buttons. */
export function SubmitButton({ isPrimary }: { readonly isPrimary: boolean }) {
  const lang = useLang();
  return (
    <Button type="submit" form={FORM_ID} isPrimary={isPrimary}>
      {quizTexts(lang)('submit')}
    </Button>
  );
}

export function LabQuestion({ id, question, isInView, onRight, onWrong }: Props) {
  const lang = useLang();
  const [draft, setDraft] = useState<Answer>(() => blankAnswer(question, SEED));
  const [feedback, setFeedback] = useState<Grade>();
  useLayoutEffect(() => {
    if (!feedback) return;
    // The verdict pushes the answers down. Show both if they fit, and otherwise the verdict.
    reveal(document.getElementById(FORM_ID));
    reveal(document.getElementById(`${id}-verdict`));
  }, [feedback]);
  const check = () => {
    const graded = grade(question, draft, lang);
    setFeedback(graded);
    if (graded.verdict === 'right') onRight(draft);
    if (graded.verdict === 'wrong') onWrong();
  };
  return (
    <form
      class="question"
      id={FORM_ID}
      noValidate
      ref={isInView ? reveal : null}
      data-verdict={feedback?.verdict}
      onSubmit={(event) => {
        event.preventDefault();
        check();
      }}
    >
      <fieldset>
        <legend>
          <InlineMarkdown text={question.question} />
        </legend>
        <Verdict
          id={`${id}-verdict`}
          verdict={feedback?.verdict}
          hint={
            feedback?.verdict === 'wrong'
              ? wrongAnswerFeedback(question, draft, feedback, lang)
              : ungradableMessage(question, feedback, lang)
          }
        />
        <Entry
          id={id}
          question={question}
          seed={SEED}
          answer={draft}
          graded={undefined}
          isRejected={feedback?.verdict === 'wrong'}
          onChange={(answer) => {
            setDraft(answer);
            setFeedback(undefined);
          }}
        />
      </fieldset>
    </form>
  );
}
