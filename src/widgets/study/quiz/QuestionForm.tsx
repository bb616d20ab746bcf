/** The form for one question: the answer input, the button that submits it and, once answered, the explanations. */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Answer, type Grade, grade } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { loadWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pictureTexts } from '../pictures/texts.ts';
import { Verdict } from './AnswerCard.tsx';
import type { QuestionProps } from './entry.ts';
import { loadQuestions } from './load-bank.ts';
import { blankAnswer, ungradableMessage } from './model.ts';
import { PictureFields } from './PictureFields.tsx';
import { QuestionFields } from './QuestionFields.tsx';
import { QuestionLinks } from './QuestionLinks.tsx';
import { quizTexts } from './texts.ts';

interface Props extends QuestionProps {
  /** A label above the question, such as its number. */
  readonly label?: string | undefined;
  /** Set it to false where the page has another main action. */
  readonly isPrimary?: boolean;
  /** The submitted answer; undefined while the question is open. */
  readonly settled: Answer | undefined;
  readonly onSettle: (answer: Answer) => void;
  /** The buttons that replace Check once the question is answered. */
  readonly children?: ComponentChildren;
}

interface FormProps extends Props {
  readonly isTwin: boolean;
  readonly onTwin: (key: string) => void;
}

function Form(props: FormProps): JSX.Element {
  const lang = useLang();
  const { id, question, seed, label, isPrimary = true, settled, onSettle, children } = props;
  const text = quizTexts(lang);
  const [draft, setDraft] = useState<Answer>(() => blankAnswer(question, seed));
  const [unclear, setUnclear] = useState<Grade>();
  // An answer that was given earlier shows its result at once.
  const [isSkipped, setSkipped] = useState(settled !== undefined);
  const actionsRef = useRef<HTMLDivElement>(null);
  const formRef = useRef<HTMLFormElement>(null);
  const wasJustSubmitted = useRef(false);
  const submittedGrade = settled && grade(question, settled, lang);
  const graded = submittedGrade?.verdict === 'unclear' ? undefined : submittedGrade;
  const revealVerdict = () =>
    formRef.current
      ?.querySelector('.question-verdict, .question-screen .picture-question legend, .picture-ground')
      ?.scrollIntoView({ block: 'nearest' });
  // Move the focus from Check to the button that replaces it, so that Enter continues.
  useLayoutEffect(() => {
    if (!settled || !wasJustSubmitted.current) return;
    wasJustSubmitted.current = false;
    actionsRef.current?.querySelector<HTMLElement>('.button')?.focus({ preventScroll: true });
    if (question.type !== 'picture') formRef.current?.scrollIntoView({ block: 'nearest' });
    revealVerdict();
  }, [settled]);
  useLayoutEffect(() => {
    if (unclear) revealVerdict();
  }, [unclear]);
  useLayoutEffect(() => {
    if (props.isTwin) formRef.current?.querySelector('legend')?.focus();
  }, []);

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
  const twin = question.type === 'picture' ? question.twin : undefined;
  // The button leads on only once the learner has seen the result.
  const skipEvent = (event: Event): void => {
    if (!formRef.current?.querySelector('[data-event="playing"]')) return;
    event.preventDefault();
    event.stopPropagation();
    setSkipped(true);
  };
  const fields = { id, label, answer: settled ?? draft, onChange: change };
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
      {question.type === 'picture' ? (
        <PictureFields
          {...fields}
          question={question}
          verdict={shownGrade?.verdict}
          isSkipped={isSkipped}
          onReplay={() => setSkipped(false)}
        >
          {graded ? (
            <QuestionLinks question={question}>
              {twin ? (
                <button type="button" class="button-link" onClick={() => props.onTwin(twin.key)}>
                  {twin.label}
                </button>
              ) : null}
            </QuestionLinks>
          ) : null}
        </PictureFields>
      ) : (
        <>
          <QuestionFields {...fields} question={question} seed={seed} graded={graded}>
            <Verdict
              id={`${id}-verdict`}
              verdict={shownGrade?.verdict}
              hint={ungradableMessage(question, shownGrade, lang)}
            />
          </QuestionFields>
          {graded ? <QuestionLinks question={question} /> : null}
        </>
      )}
      <div class="quiz-actions" ref={actionsRef} onClickCapture={skipEvent}>
        {settled ? (
          children
        ) : (
          <Button type="submit" isPrimary={isPrimary}>
            {question.type === 'picture' ? question.action : text('submit')}
          </Button>
        )}
      </div>
    </form>
  );
}

/** The twin of a picture question that the learner is playing. Its answer is not passed on. */
interface PlayedTwin {
  readonly ofKey: string;
  readonly question: LocalQuestion;
  readonly answer?: Answer;
}

export function QuestionForm(props: Props): JSX.Element {
  const lang = useLang();
  const { question, settled } = props;
  const [played, setPlayed] = useState<PlayedTwin>();
  const twin = settled && played?.ofKey === question.id ? played : undefined;
  const onTwin = async (key: string): Promise<void> => {
    const next = (await loadWithRetry(() => loadQuestions(lang, [], [key]))).get(key);
    setPlayed(next && { ofKey: question.id, question: next });
  };
  const onSettle = (answer: Answer): void => {
    setPlayed(twin && { ...twin, answer });
    if (!twin) props.onSettle(answer);
  };
  const shown = twin && { question: twin.question, settled: twin.answer, label: pictureTexts(lang)('twin') };
  return (
    <Form
      key={twin?.question.id}
      {...props}
      {...shown}
      isTwin={Boolean(twin)}
      onSettle={onSettle}
      onTwin={onTwin}
    />
  );
}
