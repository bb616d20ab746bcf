/** The sheet of a slide that the presenter has made. Everything the presenter wrote is rendered as text. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Lang } from '../../widgets/ui/frame/texts.ts';
import { fitText } from '../fit-text.ts';
import type { DeckSlide, SlideOf } from './deck.ts';
import './own-slides.css';
import { QuestionBody } from './QuestionBody.tsx';
import { textBlocks } from './text-blocks.ts';
import { deckTexts } from './texts.ts';
import { useQuestion } from './useQuestion.ts';

export type OwnSlide = Exclude<DeckSlide, { kind: 'course' }>;

export function titleOf(slide: OwnSlide, lang: Lang): string {
  return (slide.kind !== 'question' && slide.title.trim()) || deckTexts(lang)(`kind.${slide.kind}`);
}

function FittedBody({ children }: { readonly children: ComponentChildren }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const body = box.current;
    if (!body) return undefined;
    // A hidden slide has no size, so the text is fitted when the slide appears.
    const observer = new ResizeObserver(() => fitText(body, 0.3));
    observer.observe(body);
    return () => observer.disconnect();
  });
  return (
    <div class="slide-body own-body" ref={box}>
      <div>{children}</div>
    </div>
  );
}

function TextBody({ slide }: { readonly slide: SlideOf<'text'> }) {
  return (
    <FittedBody>
      {textBlocks(slide.body).map((block, index) =>
        typeof block === 'string' ? (
          <p key={index}>{block}</p>
        ) : (
          <ul key={index}>
            {block.map((item, at) => (
              <li key={at}>{item}</li>
            ))}
          </ul>
        ),
      )}
    </FittedBody>
  );
}

function Question({ lang, slide }: { readonly lang: Lang; readonly slide: SlideOf<'question'> }) {
  const question = useQuestion(lang, slide.key);
  return (
    <FittedBody>
      {typeof question === 'string' ? (
        <p>{deckTexts(lang)(`question.${question}`)}</p>
      ) : (
        <QuestionBody lang={lang} question={question} />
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

interface Props {
  readonly lang: Lang;
  readonly slide: OwnSlide;
  /** The running demo. Without it, a demo slide lists its steps. */
  readonly demo?: ComponentChildren;
}

export function OwnSheet({ lang, slide, demo }: Props) {
  return (
    <div class="slide-sheet">
      <h2>{titleOf(slide, lang)}</h2>
      {slide.kind === 'text' ? <TextBody slide={slide} /> : null}
      {slide.kind === 'question' ? <Question lang={lang} slide={slide} /> : null}
      {slide.kind === 'demo' && !demo ? <DemoOutline slide={slide} /> : null}
      {demo ? <div class="slide-body">{demo}</div> : null}
      <p class="slide-foot">
        <span />
      </p>
    </div>
  );
}
