/** Adds a custom deck's slides and notes to the page that holds the course's slides. */
import { render } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Questions } from '#course/quiz/round.ts';
import type { Lang } from '#i18n/language.ts';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { questionFragment } from '../audience/question-link.ts';
import type { DeckLook } from '../details/stored-details.ts';
import { type CustomSlide, CustomSlideSheet, titleOf } from './CustomSlideSheet.tsx';
import type { CustomDeck, SlideOf } from './deck.ts';
import { registerDeckDemos } from './demo-plan.ts';
import { exercisePath } from './exercise-path.ts';
import { addFormerSlides } from './former-slides.ts';
import { deckProblemText } from './problem-text.ts';
import { Answer } from './QuestionBody.tsx';
import { loadSlideQuestions, questionNumberOf, questionSlidesOf } from './questions.ts';
import { loadDeck } from './saved-deck.ts';
import { deckIdFromUrl, LEGACY_DECK_ID } from './storage.ts';
import { deckTexts } from './texts.ts';
import { useQuestion } from './useQuestion.ts';
import { escapeMarkdown } from './version-1.ts';
import { keepWordsFitted, reword } from './wording.ts';

const paragraphs = (notes: string) => notes.split(/\n+/).filter((line) => line.trim() !== '');

function AnswerNote({ slide }: { readonly slide: SlideOf<'question'> }) {
  const question = useQuestion(slide.key);
  return typeof question === 'string' ? null : <Answer question={question} />;
}

interface SlideProps {
  readonly slide: CustomSlide;
  readonly number: number;
  readonly images: CustomDeck['images'];
  readonly Player: typeof import('./RecordedDemo.tsx').RecordedDemo | undefined;
}

function CustomSlideContent({ slide, number, images, Player }: SlideProps) {
  const lang = useLang();
  const frame = useRef<HTMLDivElement>(null);
  // A demo builds its cluster when its slide first appears, in the preview or on screen.
  const [hasAppeared, setAppeared] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) setAppeared(true);
    });
    if (frame.current) observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);
  const demo = slide.kind === 'demo' && hasAppeared && Player ? <Player slide={slide} /> : undefined;
  return (
    <>
      <div class="slide-frame" ref={frame}>
        <CustomSlideSheet slide={slide} number={number} images={images} demo={demo} />
      </div>
      <fieldset class="slide-notes own-notes" aria-label={deckTexts(lang)('notes')}>
        {paragraphs(slide.notes).map((line, index) => (
          <p key={index}>{line}</p>
        ))}
        {slide.kind === 'question' ? <AnswerNote slide={slide} /> : null}
      </fieldset>
    </>
  );
}

const SlideRoot = withErrorBoundary(CustomSlideContent);

function addCustomSlide(lang: Lang, props: SlideProps, questions: Questions | undefined): HTMLElement {
  const { slide, number } = props;
  const section = Object.assign(document.createElement('section'), { id: slide.id, className: 'slide' });
  section.dataset.title = titleOf(slide, lang, number, questions);
  section.setAttribute('aria-label', section.dataset.title);
  if (slide.kind === 'question')
    Object.assign(section.dataset, {
      reveal: 'answer',
      ownQuestion: questionFragment({ key: slide.key, number }),
    });
  if (slide.kind === 'exercise') section.dataset.exercise = exercisePath(lang, slide.exercise);
  if (slide.kind === 'demo' && props.Player) section.dataset.demo = '';
  document.querySelector('.deck')?.append(section);
  render(<SlideRoot lang={lang} {...props} />, section);
  section.querySelector('.slide-notes')?.setAttribute('tabindex', '0');
  return section;
}

/**
 * Applies custom notes and words to a built-in slide and returns its element, or undefined if the course no longer has the
 * slide.
 */
function editCourseSlide({ id, notes, wording }: SlideOf<'course'>): HTMLElement | undefined {
  const section = document.getElementById(id);
  if (!section?.matches('.slide')) return undefined;
  const lines = paragraphs(notes ?? '').map((textContent) =>
    Object.assign(document.createElement('p'), { textContent }),
  );
  if (notes !== undefined) section.querySelector('.slide-notes')?.replaceChildren(...lines);
  const sheet = section.querySelector('.slide-sheet');
  if (wording && sheet) {
    reword(sheet, wording);
    keepWordsFitted(sheet);
  }
  section.dataset.title = wording?.title?.trim() || section.dataset.title;
  return section;
}

/** The saved deck, or one slide that says why there is none. */
function deckToShow(lang: Lang): CustomDeck {
  const text = deckTexts(lang);
  const deck = loadDeck(deckIdFromUrl());
  const isShown = ({ kind, id }: CustomDeck['slides'][number]) =>
    kind !== 'course' || document.getElementById(id);
  if ('slides' in deck && deck.slides.some(isShown)) return deck;
  const body = escapeMarkdown('slides' in deck ? text('none.body') : deckProblemText(lang, deck));
  const title = text('none.title');
  return { slides: [{ kind: 'text', id: 'slide-none', title, body, notes: '', seconds: 0, reveal: false }] };
}

/** Returns the name under which windows that show this custom deck synchronise with each other. */
export function customTalkName(): string {
  const id = deckIdFromUrl();
  return id === LEGACY_DECK_ID ? 'own' : `own:${id}`;
}

/**
 * Adds the custom deck to the page and returns the ids of its slides in order, and its look. The print view gets
 * no player, because it replaces the demos with stills.
 */
export async function mountCustomDeck(
  lang: Lang,
  isPrint: boolean,
): Promise<{ readonly ids: readonly string[]; readonly look: DeckLook }> {
  addFormerSlides();
  const { slides, images, ...look } = deckToShow(lang);
  registerDeckDemos(slides);
  const hasDemo = !isPrint && slides.some(({ kind }) => kind === 'demo');
  const Player = hasDemo
    ? (await importWithRetry(() => import('./RecordedDemo.tsx'))).RecordedDemo
    : undefined;
  const keys = questionSlidesOf(slides).map(({ key }) => key);
  // Without a connection, the deck still opens, and its questions are listed by number.
  const questions = await loadSlideQuestions(lang, keys).catch(() => undefined);
  const ids = slides.flatMap((slide) => {
    const number = questionNumberOf(slides, slide.id);
    const section =
      slide.kind === 'course'
        ? editCourseSlide(slide)
        : addCustomSlide(lang, { slide, number, images, Player }, questions);
    if (!section) return [];
    section.dataset.seconds = String(slide.seconds);
    if ('reveal' in slide && slide.reveal) section.dataset.reveal = 'items';
    else if ('reveal' in slide) delete section.dataset.reveal;
    return slide.id;
  });
  return { ids, look };
}
