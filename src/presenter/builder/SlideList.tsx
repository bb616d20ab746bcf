/** The deck builder's list of slides, in which they can be selected, reordered and removed. */
import { ArrowDown, ArrowUp, X } from 'lucide-preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { clockText } from '#i18n/duration.ts';
import { CustomSlideSheet } from '../custom/CustomSlideSheet.tsx';
import type { DeckSlide } from '../custom/deck.ts';
import type { Fit } from '../custom/FittedBody.tsx';
import { questionNumberOf, questionSlidesOf } from '../custom/questions.ts';
import { useQuestions } from '../custom/useQuestion.ts';
import { chosenSlides, toDeckChoice } from '../slides.ts';
import { Thumbnail } from '../Thumbnail.tsx';
import { type Props, slideTitle } from './context.ts';
import { toDeckSlide } from './course-slides.ts';
import { withoutSlide, withSlideAt } from './edit.ts';
import { IconButton } from './fields.tsx';

interface PictureProps extends Props {
  readonly slide: DeckSlide;
  readonly onFit?: (fit: Fit) => void;
}

export function SlidePicture({ editing, slide, onFit }: PictureProps) {
  return slide.kind === 'course' ? (
    <Thumbnail key={slide.id} slideId={slide.id} wording={slide.wording} onFit={onFit} />
  ) : (
    <Thumbnail key={slide.id}>
      <CustomSlideSheet
        slide={slide}
        number={questionNumberOf(editing.deck.slides, slide.id)}
        images={editing.deck.images}
        onFit={onFit}
      />
    </Thumbnail>
  );
}

function EmptyDeck({ editing: { text, change, courseSlides, parts } }: Props) {
  const template = (ids: readonly string[], label: string) => {
    const slidesOf = (id: string) =>
      chosenSlides(courseSlides, toDeckChoice(id)).map((slide) => toDeckSlide(slide, id));
    return (
      <button
        key={label}
        type="button"
        class="button"
        onClick={() => change((deck) => ({ ...deck, slides: ids.flatMap(slidesOf) }))}
      >
        {label}
      </button>
    );
  };
  return (
    <div class="builder-empty">
      <p>{text('empty')}</p>
      {(['webinar', 'talk', 'short'] as const).map((choice) =>
        template([choice], text(`startFrom.${choice}`)),
      )}
      <details>
        <summary>{text('startFrom.part')}</summary>
        {parts.map(({ title, modules }) =>
          template(
            modules.map(({ id }) => id),
            title,
          ),
        )}
      </details>
    </div>
  );
}

export function SlideList({ editing, selected }: Props & { readonly selected: string | undefined }) {
  const { deck, text, change, select } = editing;
  const list = useRef<HTMLOListElement>(null);
  const { questions } = useQuestions(questionSlidesOf(deck.slides).map(({ key }) => key));
  const dragged = useRef('');
  /** The element to focus after the next render, because moving an element in the DOM removes its focus. */
  const refocus = useRef<Element | null | undefined>(null);
  useLayoutEffect(() => {
    if (refocus.current instanceof HTMLElement) refocus.current.focus();
    refocus.current = null;
  });
  useLayoutEffect(
    () =>
      list.current?.scrollTo({ top: list.current.querySelector<HTMLElement>('[data-selected]')?.offsetTop }),
    [selected],
  );
  if (deck.slides.length === 0) return <EmptyDeck editing={editing} />;

  const moveTo = (id: string, index: number) => {
    refocus.current = document.activeElement;
    change((current) => withSlideAt(current, id, index));
  };
  const remove = (id: string, index: number) => {
    refocus.current =
      list.current?.children[index + 1 < deck.slides.length ? index + 1 : index - 1]?.querySelector('button');
    change((current) => withoutSlide(current, id));
  };
  return (
    <ol class="builder-slides" ref={list}>
      {deck.slides.map((slide, index) => {
        const title = slideTitle(editing, slide, questions);
        return (
          <li
            key={slide.id}
            draggable
            data-selected={slide.id === selected ? '' : undefined}
            data-insert-after={slide.id === editing.insertAfter ? '' : undefined}
            onDragStart={() => {
              dragged.current = slide.id;
            }}
            onDragEnd={() => {
              dragged.current = '';
            }}
            onDragOver={(event) => event.preventDefault()}
            onDrop={(event) => {
              event.preventDefault();
              // A file or a text from elsewhere moves nothing.
              if (dragged.current && !event.dataTransfer?.types.includes('Files'))
                moveTo(dragged.current, index);
              dragged.current = '';
            }}
          >
            <SlidePicture editing={editing} slide={slide} />
            <button
              type="button"
              class="builder-open"
              aria-current={slide.id === selected}
              onClick={() => select(slide.id)}
            >
              <b>{index + 1}</b> {title}
            </button>
            <span class="builder-actions">
              <span class="num">{clockText(slide.seconds * 1000)}</span>
              <IconButton
                label={text('moveUp', { title })}
                isDisabled={index === 0}
                onClick={() => moveTo(slide.id, index - 1)}
              >
                <ArrowUp />
              </IconButton>
              <IconButton
                label={text('moveDown', { title })}
                isDisabled={index === deck.slides.length - 1}
                onClick={() => moveTo(slide.id, index + 1)}
              >
                <ArrowDown />
              </IconButton>
              <IconButton label={text('remove', { title })} onClick={() => remove(slide.id, index)}>
                <X />
              </IconButton>
            </span>
          </li>
        );
      })}
    </ol>
  );
}
