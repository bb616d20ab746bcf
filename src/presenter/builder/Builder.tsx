/** The deck builder: the deck on one side, and what to add or edit on the other. */
import { Plus } from 'lucide-preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import '#widgets/ui/controls/fields.css';
import type { FileProblem } from '#course/files/problem.ts';
import { clockText } from '#i18n/duration.ts';
import { saveJsonFile } from '#widgets/ui/browser/save-file.ts';
import { Button } from '#widgets/ui/controls/Button.tsx';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { DECK_FILE, type DeckSlide, LIMITS } from '../custom/deck.ts';
import { addFormerSlides } from '../custom/former-slides.ts';
import { deckProblemText } from '../custom/problem-text.ts';
import { deckFileName } from '../custom/saved-deck.ts';
import { customDecks, deckQuery } from '../custom/storage.ts';
import { deckTexts } from '../custom/texts.ts';
import { showAccent } from '../details/accent.ts';
import { storedPresenter } from '../details/stored-details.ts';
import type { SlideInfo } from '../slides.ts';
import { slidesOnPage } from '../talk/place-slides.ts';
import '../custom/text-slide.css';
import '../custom/own-slides.css';
import './builder.css';
import './panels.css';
import type { Course, Editing, Props } from './context.ts';
import { DeckBar } from './DeckBar.tsx';
import { ExercisePicker } from './ExercisePicker.tsx';
import { newSlideId, totalSeconds, withSlide, withSlideAfter, withSlideAt } from './edit.ts';
import { FilePanel } from './FilePanel.tsx';
import { Library } from './Library.tsx';
import { QuestionPicker } from './QuestionPicker.tsx';
import { Recorder, runFromUrl } from './Recorder.tsx';
import { SlideEditor } from './SlideEditor.tsx';
import { SlideList } from './SlideList.tsx';
import { useDeck } from './useDeck.ts';

const PANELS = {
  library: Library,
  questions: QuestionPicker,
  exercises: ExercisePicker,
  record: Recorder,
  file: FilePanel,
};
type Panel = keyof typeof PANELS;
type Shown = { readonly panel: Panel; readonly slide?: string };

function Unreadable({ editing: { lang, id, text }, problem }: Props & { readonly problem: FileProblem }) {
  return (
    <div class="builder-form builder-notice builder-unreadable" role="alert">
      <p>
        {text('saved.unreadable')} {deckProblemText(lang, problem)}
      </p>
      <p class="button-row">
        <button
          type="button"
          class="button"
          onClick={() => saveJsonFile(deckFileName(), customDecks.read(id) ?? '')}
        >
          {text('saved.download')}
        </button>
      </p>
    </div>
  );
}

function Summary({ editing: { lang, id, text, deck, canUndo, canRedo, undo, redo, failure } }: Props) {
  const count = deck.slides.length;
  return (
    <div class="builder-summary">
      <p role="status">
        <b>
          {text.plural('total', count, {
            time: clockText(totalSeconds(deck) * 1000),
          })}
        </b>
      </p>
      <Button aria-disabled={!canUndo} onClick={undo}>
        {text('undo')}
      </Button>
      <Button aria-disabled={!canRedo} onClick={redo}>
        {text('redo')}
      </Button>
      <a
        class="button"
        href={`${pagePath(lang, 'presenter/modules')}?view=solo&${deckQuery(id)}`}
        target="_blank"
        rel="noopener"
      >
        {text('preview')}
      </a>
      <a class="button button-primary" href={`${pagePath(lang, 'presenter')}?${deckQuery(id)}`}>
        {text('present')}
      </a>
      {failure ? (
        <p class="builder-notice" role="alert">
          {text(`failure.${failure}`, {
            slides: LIMITS.slides,
            demos: LIMITS.demos,
            images: LIMITS.images,
            megabytes: DECK_FILE.bytesMax / 1e6,
          })}
        </p>
      ) : null}
    </div>
  );
}

function Builder(course: Course) {
  const text = deckTexts(course.lang);
  const state = useDeck(text('decks.unnamed'));
  const [courseSlides, setCourseSlides] = useState<readonly SlideInfo[]>([]);
  const [shown, setShown] = useState<Shown>({ panel: 'library' });
  const [insertAfter, setInsertAfter] = useState<string>();
  const panel = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    addFormerSlides();
    setCourseSlides(slidesOnPage());
    if (runFromUrl() !== undefined) setShown({ panel: 'record' });
  }, []);
  useLayoutEffect(() => {
    panel.current?.scrollTo({ top: 0 });
    if (shown.slide) panel.current?.querySelector<HTMLElement>('input, textarea')?.focus();
  }, [shown]);
  useLayoutEffect(() => {
    const show = () => showAccent(state.deck.accent ?? storedPresenter().accent);
    show();
    // The presenter's colour is entered on another page, in another tab or before a return with the Back button.
    const listening = new AbortController();
    for (const type of ['storage', 'pageshow']) addEventListener(type, show, { signal: listening.signal });
    return () => listening.abort();
  }, [state.deck.accent]);

  const select = (slide: string) => {
    setShown({ panel: 'library', slide });
    setInsertAfter(slide);
  };
  const insert = (slide: DeckSlide) => {
    const isAdded = state.change((deck) => withSlideAfter(deck, slide, insertAfter));
    if (isAdded && insertAfter !== undefined) setInsertAfter(slide.id);
    return isAdded;
  };
  const open = (id?: string) => {
    state.open(id);
    setInsertAfter(undefined);
    if (shown.slide) setShown({ panel: 'library' });
  };
  const editing: Editing = { ...state, ...course, text, courseSlides, select, open, insertAfter, insert };

  const addTitle = () => {
    const id = newSlideId(state.deck);
    const texts = {
      title: state.deck.name ?? '',
      subtitle: '',
      speaker: '',
      date: '',
    };
    const slide = { kind: 'title', id, ...texts, notes: '', seconds: 30 } as const;
    if (state.change((deck) => withSlideAt(withSlide(deck, slide), id, 0))) select(id);
  };
  const addText = () => {
    const blank = state.deck.slides.find((one) => one.kind === 'text' && one.title + one.body === '');
    if (blank) return select(blank.id);
    const id = newSlideId(state.deck);
    const slide = { kind: 'text', id, title: '', body: '', notes: '', seconds: 60, reveal: false } as const;
    return insert(slide) ? select(id) : undefined;
  };
  const selected = state.deck.slides.find(({ id }) => id === shown.slide);
  const Content = PANELS[shown.panel];
  const tab = (name: Panel) => (
    <button
      type="button"
      class="button"
      aria-current={!selected && shown.panel === name}
      onClick={() => setShown({ panel: name })}
    >
      {text(`panel.${name}`)}
    </button>
  );
  const workspace = (
    <>
      <section class="builder-deck" aria-label={text('deck')}>
        <Summary editing={editing} />
        <SlideList editing={editing} selected={selected?.id} />
      </section>
      <section class="builder-work" aria-label={text('work')}>
        <div class="builder-tabs">
          {tab('library')}
          {tab('questions')}
          {tab('exercises')}
          {tab('record')}
          {tab('file')}
          <span class="builder-new">
            <button type="button" class="button" disabled={state.id === ''} onClick={addTitle}>
              <Plus size={16} aria-hidden="true" /> {text('addTitle')}
            </button>
            <button type="button" class="button builder-add" disabled={state.id === ''} onClick={addText}>
              <Plus size={16} aria-hidden="true" /> {text('addText')}
            </button>
          </span>
        </div>
        <div class="builder-panel" ref={panel}>
          {selected ? (
            <SlideEditor key={selected.id} editing={editing} slide={selected} />
          ) : (
            <Content editing={editing} />
          )}
        </div>
      </section>
    </>
  );
  return (
    <div class="builder not-content wide" id="deck-builder">
      <DeckBar editing={editing} />
      {state.unreadable ? <Unreadable editing={editing} problem={state.unreadable} /> : workspace}
    </div>
  );
}

export default withErrorBoundary(Builder);
