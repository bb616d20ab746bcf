/** A picture question for an audience, which answers with letters. */
import { Check } from 'lucide-preact';
import type { ComponentChildren, JSX } from 'preact';
import type { PictureQuestion } from '../../../course/quiz/local-question.ts';
import { NONE } from '../../../course/quiz/pictures/family.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { optionLetter } from './LetteredAnswers.tsx';
import { type EventState, PictureStage } from './PictureStage.tsx';
import { pictureTexts } from './texts.ts';
import './lettered-picture.css';

interface Props {
  readonly lang: Lang;
  readonly question: PictureQuestion;
  readonly event: EventState;
  /** Stands below the question, such as the answer. */
  readonly children: ComponentChildren;
}

export function LetteredPicture({ lang, question, event, children }: Props): JSX.Element {
  const texts = pictureTexts(lang);
  // An audience cannot tap a slide.
  const wording = question.question.replace(texts('verb.tap'), texts('verb.name'));
  const last = question.options.at(-1);
  return (
    <div class="lettered-picture">
      <div class="lettered-text">
        <p class="lettered-question">
          <InlineMarkdown text={wording} />
        </p>
        {last?.id === NONE ? (
          <p>
            <b class="picture-letter">{optionLetter(question.options.length - 1)}</b> {last.text}
          </p>
        ) : null}
        {children}
      </div>
      <PictureStage lang={lang} question={question} event={event}>
        {({ id, text, right }, at, isInPicture) => {
          const isMarked = right && event !== 'waiting';
          return isInPicture ? (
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
    </div>
  );
}
