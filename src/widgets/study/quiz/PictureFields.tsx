/** Renders a picture question as form fields: the learner taps the answer, then sees an animation and the explanation. */
import { Check, CircleAlert, X } from 'lucide-preact';
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Answer, Grade } from '#course/quiz/grade.ts';
import type { PictureQuestion } from '#course/quiz/local-question.ts';
import { NONE, type Target } from '#course/quiz/pictures/family.ts';
import { announced } from '../../ui/announce/announced.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { PictureStage } from '../pictures/PictureStage.tsx';
import { pictureTexts } from '../pictures/texts.ts';
import { optionState } from './answer-state.ts';
import { withOption } from './model.ts';
import { QuestionFieldset } from './QuestionFieldset.tsx';
import { quizTexts } from './texts.ts';

interface Props {
  readonly id: string;
  readonly question: PictureQuestion;
  readonly label?: string | undefined;
  readonly answer: Answer;
  /** `unclear` after the button was pressed without a choice. */
  readonly verdict: Grade['verdict'] | undefined;
  /** Shows the animation's last frame without playing it. */
  readonly isSkipped: boolean;
  readonly onReplay: () => void;
  readonly onChange: (answer: Answer) => void;
  /** The links that follow the explanation. */
  readonly children: ComponentChildren;
}

/** The reason for a wrong choice, or else for a target that the learner left out. More would not fit a phone. */
function reasonOf({ options, cause }: PictureQuestion, given: readonly Target[]): string | undefined {
  const missed = options.filter((option) => option.right && !given.includes(option));
  const wrong = given.filter(({ right }) => !right);
  return (wrong.length > 0 ? wrong : missed).find(({ why }) => !cause.includes(why))?.why;
}

const BADGES = { right: Check, wrong: X, missed: Check, leftOut: CircleAlert };

export function PictureFields(props: Props): JSX.Element {
  const lang = useLang();
  const { id, question, label, answer, verdict, onChange, children } = props;
  const { options, isMultiple } = question;
  const [text, quizText] = [pictureTexts(lang), quizTexts(lang)];
  const isSettled = verdict === 'right' || verdict === 'wrong';
  const [replays, setReplays] = useState(0);
  const chosen = answer.kind === 'choice' ? answer.chosen : [];
  const given = chosen.flatMap((at) => options[at] ?? []);
  const rights = options.filter(({ right }) => right);
  const found = given.filter(({ right }) => right).length;
  const isLeftOut = (option: Target): boolean =>
    isMultiple && option.right && option.id !== NONE && !given.includes(option);
  const choose = (at: number): void => {
    // "None" and the targets exclude each other.
    const isNone = (one: number): boolean => options[one]?.id === NONE;
    const compatible = chosen.filter((one) => isNone(one) === isNone(at));
    onChange(withOption(compatible, at, isMultiple));
  };
  const replay = (): void => {
    props.onReplay();
    setReplays(replays + 1);
  };
  const target = (option: Target, at: number, isInPicture: boolean): JSX.Element => {
    const state = isSettled ? optionState(option.right, chosen.includes(at)) : undefined;
    const mark = isSettled && isLeftOut(option) ? 'leftOut' : state;
    const Badge = BADGES[mark ?? 'right'];
    return (
      <label key={option.id} class="picture-target" data-state={mark}>
        <input
          type={isMultiple ? 'checkbox' : 'radio'}
          name={id}
          value={at}
          checked={chosen.includes(at)}
          disabled={isSettled}
          data-digit={at + 1}
          onChange={() => choose(at)}
        />
        <span class="sr-only">{state && `${quizText(`mark.${state}`)} `}</span>
        <span class={isInPicture ? 'sr-only' : undefined}>{option.text}</span>
        <span class="picture-badge">
          <Badge />
        </span>
        {isSettled && chosen.includes(at) ? (
          <span class="picture-tag" aria-hidden="true">
            {quizText('answer')}
          </span>
        ) : null}
      </label>
    );
  };
  const count = rights.some(isLeftOut) ? text('found', { found, count: rights.length }) : '';
  const remark = `${reasonOf(question, given) ?? ''} ${count}`.trim();
  const result = isSettled && (
    <span class="picture-result" data-state={verdict}>
      {verdict === 'right' ? <Check /> : <X />}
      {`${quizText(verdict)} ${question.result}`}
    </span>
  );
  const overlay = (
    <span class="picture-headline" aria-hidden="true">
      {result}
    </span>
  );
  return (
    <QuestionFieldset class="picture-question" label={label} question={question.question} overlay={overlay}>
      <PictureStage
        key={replays}
        question={question}
        event={!isSettled ? 'waiting' : props.isSkipped ? 'over' : 'playing'}
        chosen={isSettled ? given.map((option) => option.id) : []}
      >
        {target}
      </PictureStage>
      <div class="picture-outcome">
        <div role="status" {...announced}>
          {isSettled ? (
            <>
              <p>{result}</p>
              <p>
                <InlineMarkdown text={question.cause} />
              </p>
              {remark ? (
                <p class="answer-why">
                  <InlineMarkdown text={remark} />
                </p>
              ) : null}
            </>
          ) : (
            <p class="question-hint" data-state={verdict}>
              {verdict ? text('nothing') : text(isMultiple ? 'hint.multiple' : 'hint.single')}
            </p>
          )}
        </div>
        {children}
        {isSettled ? (
          <p class="question-hint">
            {text('topic', { topic: text(`topic.${question.family}`) })}{' '}
            <button type="button" class="button-link picture-replay" onClick={replay}>
              {text('replay')}
            </button>
          </p>
        ) : null}
      </div>
    </QuestionFieldset>
  );
}
