/** Renders the content of a slide that the presenter has created. */
import type { ComponentChildren } from 'preact';
import type { Questions } from '#course/quiz/round.ts';
import type { Lang } from '#i18n/language.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { plain } from '#widgets/ui/text/backticks.ts';
import { storedPresenter } from '../details/stored-details.ts';
import type { DeckSlide, SlideOf } from './deck.ts';
import { ExerciseBody } from './ExerciseBody.tsx';
import { FittedBody } from './FittedBody.tsx';
import { QuestionBody } from './QuestionBody.tsx';
import { TextBody, type TextOptions } from './TextBody.tsx';
import { deckTexts } from './texts.ts';
import { useQuestion } from './useQuestion.ts';

export type CustomSlide = Exclude<DeckSlide, { kind: 'course' }>;

/** A slide's title. `number` is that of a question, whose text is added if `questions` has it. */
export function titleOf(slide: CustomSlide, lang: Lang, number: number, questions?: Questions): string {
  const text = deckTexts(lang);
  if (slide.kind !== 'question') return slide.title.trim() || text(`kind.${slide.kind}`);
  const question = questions?.get(slide.key)?.question;
  return question
    ? text('question.titled', { number, question: plain(question) })
    : text('question.numbered', { number });
}

function TitleBody({ slide: { subtitle, speaker, date } }: { readonly slide: SlideOf<'title'> }) {
  return (
    <FittedBody>
      {subtitle ? <p class="own-subtitle">{subtitle}</p> : null}
      {speaker ? (
        <p class="own-speaker">{speaker}</p>
      ) : (
        <p data-presenter="name">{storedPresenter().name || null}</p>
      )}
      {date ? <p>{date}</p> : null}
    </FittedBody>
  );
}

function Question({ slide }: { readonly slide: SlideOf<'question'> }) {
  const lang = useLang();
  const question = useQuestion(slide.key);
  return (
    <FittedBody>
      {typeof question === 'string' ? (
        <p aria-busy={question === 'loading'}>{deckTexts(lang)(`question.${question}`)}</p>
      ) : (
        <QuestionBody question={question} />
      )}
    </FittedBody>
  );
}

function DemoOutline({ slide }: { readonly slide: SlideOf<'demo'> }) {
  return (
    <FittedBody>
      <ol class="own-outline">
        {slide.steps.map(({ id, title, caption }) => (
          <li key={id}>
            <b>{title}</b> {caption}
          </li>
        ))}
      </ol>
    </FittedBody>
  );
}

interface Props extends TextOptions {
  readonly slide: CustomSlide;
  /** The slide's number among the deck's questions. */
  readonly number: number;
  /** The running demo. Without it, a demo slide lists its steps. */
  readonly demo?: ComponentChildren;
}

export function CustomSlideSheet({ slide, number, demo, ...options }: Props) {
  const lang = useLang();
  return (
    <div class="slide-sheet" data-own={slide.kind}>
      <h2>{titleOf(slide, lang, number)}</h2>
      {slide.kind === 'text' ? <TextBody source={slide.body} {...options} /> : null}
      {slide.kind === 'title' ? <TitleBody slide={slide} /> : null}
      {slide.kind === 'exercise' ? <ExerciseBody slide={slide} {...options} /> : null}
      {slide.kind === 'question' ? <Question slide={slide} /> : null}
      {slide.kind === 'demo' && !demo ? <DemoOutline slide={slide} /> : null}
      {demo ? <div class="slide-body">{demo}</div> : null}
      <p class="slide-foot">
        <span />
        <span class="slide-credit">{deckTexts(lang)('credit')}</span>
        <span data-presenter="footer" />
      </p>
    </div>
  );
}
