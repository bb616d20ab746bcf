/** Renders a picture question for a slide, with letters in place of tap targets, so that an audience can answer it. */
import { Check } from 'lucide-preact';
import type { ComponentChildren, JSX } from 'preact';
import type { PictureQuestion } from '#course/quiz/local-question.ts';
import { NONE } from '#course/quiz/pictures/family.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { LetteredAnswers, optionLetter } from './LetteredAnswers.tsx';
import { type EventState, PictureStage } from './PictureStage.tsx';
import { pictureTexts } from './texts.ts';
import './lettered-picture.css';

/** Custom answer options, which replace the question's own wording and the letters in the picture. */
export interface Choices {
  readonly situation?: string | undefined;
  readonly answers: readonly string[];
  /** The letter of the right answer. */
  readonly right: string;
}

interface Props {
  readonly question: PictureQuestion;
  readonly choices?: Choices;
  readonly event: EventState;
  /** Shown below the question, such as the explanation. */
  readonly children: ComponentChildren;
}

function Wording({ question, choices, event }: Omit<Props, 'children'>): JSX.Element {
  const lang = useLang();
  if (choices)
    return (
      <>
        {choices.situation && <p>{choices.situation}</p>}
        <LetteredAnswers answers={choices.answers} right={event === 'waiting' ? undefined : choices.right} />
      </>
    );
  const texts = pictureTexts(lang);
  const last = question.options.at(-1);
  return (
    <>
      <p class="lettered-question">
        {/* An audience cannot tap a slide. */}
        <InlineMarkdown text={question.question.replace(texts('verb.tap'), texts('verb.name'))} />
      </p>
      {last?.id === NONE ? (
        <p>
          <b class="picture-letter">{optionLetter(question.options.length - 1)}</b> {last.text}
        </p>
      ) : null}
    </>
  );
}

export function LetteredPicture({ children, ...props }: Props): JSX.Element {
  const { question, choices, event } = props;
  return (
    <div class="lettered-picture">
      <PictureStage question={question} event={event}>
        {({ id, text, right }, at, isInPicture) => {
          const isMarked = right && event !== 'waiting';
          return isInPicture && !choices ? (
            <div key={id} class="picture-target" data-state={isMarked ? 'right' : undefined}>
              <b class="picture-letter">
                {optionLetter(at)}
                {isMarked ? <Check /> : null}
              </b>{' '}
              <span class="sr-only">{text}</span>
            </div>
          ) : null;
        }}
      </PictureStage>
      <div class="lettered-text">
        <Wording {...props} />
        {children}
      </div>
    </div>
  );
}
