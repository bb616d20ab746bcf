/** The written part: one question at a time, in any order, without feedback. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Attempt } from '#course/exam/attempt.ts';
import { type Answer, grade, matchesQuestionType } from '#course/quiz/grade.ts';
import type { Questions } from '#course/quiz/round.ts';
import type { Lang } from '#i18n/language.ts';
import { ungradableMessage } from '../../study/quiz/model.ts';
import { QuestionFields } from '../../study/quiz/QuestionFields.tsx';
import { QuestionScreen } from '../../study/quiz/QuestionScreen.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { Navigator } from './Navigator.tsx';
import { Submit } from './Submit.tsx';
import { examTexts } from './texts.ts';

interface Props {
  readonly attempt: Attempt;
  readonly questions: Questions;
  readonly timer?: ComponentChildren;
  /** Notes that stand beside the list of questions. */
  readonly children?: ComponentChildren;
  readonly onChange: (change: (latest: Attempt) => Attempt) => void;
  readonly onSubmit: () => void;
}

function answerTo(lang: Lang, { attempt, questions }: Props, key: string) {
  const question = questions.get(key);
  const stored = attempt.answers[key];
  const answer = question && stored && matchesQuestionType(question, stored) ? stored : undefined;
  return { question, answer, graded: question && answer && grade(question, answer, lang) };
}

function Question(props: Props & { readonly questionKey: string }) {
  const lang = useLang();
  const { attempt, onChange, questionKey: key } = props;
  const text = examTexts(lang);
  const { question, answer, graded } = answerTo(lang, props, key);
  if (!question) return <p>{text('removed')}</p>;
  const save = (next: Answer) =>
    onChange((now) => (now.written ? now : { ...now, answers: { ...now.answers, [key]: next } }));
  const label = text('questionOf', {
    number: attempt.questions.indexOf(key) + 1,
    total: attempt.questions.length,
  });
  const isUnreadable =
    graded?.verdict === 'unclear' && answer?.kind === 'number' && answer.typed.trim() !== '';
  return (
    <>
      <QuestionFields
        question={question}
        label={label}
        answer={answer}
        id="exam"
        seed={attempt.seed}
        onChange={save}
      />
      <p class="question-hint" id="exam-verdict" role="status">
        {isUnreadable ? ungradableMessage(question, graded, lang) : ''}
      </p>
    </>
  );
}

export function Written(props: Props) {
  const lang = useLang();
  const { attempt, timer, children, onChange, onSubmit } = props;
  const text = examTexts(lang);
  const total = attempt.questions.length;
  const at = Math.min(attempt.at, total - 1);
  const key = attempt.questions[at] ?? '';
  const answered = attempt.questions.filter(
    (one) => (answerTo(lang, props, one).graded?.verdict ?? 'unclear') !== 'unclear',
  );
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => form.current?.querySelector('legend')?.focus({ preventScroll: true }), [key]);
  const go = (to: number) => onChange((now) => ({ ...now, at: Math.min(to, total - 1) }));
  const toggleFlag = () =>
    onChange(({ flagged, ...now }) => ({
      ...now,
      flagged: flagged.includes(key) ? flagged.filter((one) => one !== key) : [...flagged, key],
    }));
  const count = text('answeredOf', { answered: answered.length, total });
  const summary = text('writtenSummary', {
    answered: answered.length,
    total,
    flagged: attempt.flagged.length,
  });
  return (
    <div class="exam-written">
      <QuestionScreen at={at} count={total}>
        <div class="exam-bar">
          {timer}
          <Submit
            summary={`${summary} ${text('submitFinal')}`}
            isReady={answered.length === total}
            onSubmit={onSubmit}
          />
        </div>
        <form
          class="question quiz"
          ref={form}
          noValidate
          onSubmit={(event) => {
            event.preventDefault();
            go(at + 1);
          }}
        >
          <Question key={key} {...props} questionKey={key} />
          <Checkbox label={text('flag')} value={attempt.flagged.includes(key)} onChange={toggleFlag} />
          {at === total - 1 ? <p class="question-hint">{text('lastQuestion')}</p> : null}
          <div class="quiz-actions">
            <Button disabled={at === 0} onClick={() => go(at - 1)}>
              {text('previous')}
            </Button>
            <Button type="submit" isPrimary disabled={at === total - 1}>
              {text('next')}
            </Button>
          </div>
        </form>
      </QuestionScreen>
      <div class="exam-overview">
        <p>
          <strong>{text('written')}</strong> <span>{count}</span>
        </p>
        <Navigator attempt={attempt} answered={answered} onGo={go} />
        {children}
      </div>
    </div>
  );
}
