/** The deck builder: the deck on one side, and what to add or edit on the other. */
import { Plus } from 'lucide-preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import '../../widgets/ui/controls/fields.css';
import { saveJsonFile } from '../../widgets/ui/browser/save-file.ts';
import { guarded } from '../../widgets/ui/frame/ErrorBoundary.tsx';
import { pagePath } from '../../widgets/ui/frame/page-path.ts';
import type { Lang } from '../../widgets/ui/frame/texts.ts';
import { clockText } from '../../widgets/workbench/scene/clock-text.ts';
import { type DeckProblem, LIMITS } from '../own/deck.ts';
import { FILE_NAME, savedDeckText } from '../own/storage.ts';
import { deckTexts, problemText } from '../own/texts.ts';
import { slidesOnPage } from '../place-slides.ts';
import type { SlideInfo } from '../slides.ts';
import './builder.css';
import type { CourseModule, Editing, Props } from './context.ts';
import { newSlideId, totalSeconds, withSlide } from './edit.ts';
import { FilePanel } from './FilePanel.tsx';
import { Library } from './Library.tsx';
import { QuestionPicker } from './QuestionPicker.tsx';
import { handedOverRun, Recorder } from './Recorder.tsx';
import { SlideEditor } from './SlideEditor.tsx';
import { SlideList } from './SlideList.tsx';
import { useDeck } from './useDeck.ts';

const PANELS = { library: Library, questions: QuestionPicker, record: Recorder, file: FilePanel };
type Panel = keyof typeof PANELS;
type Shown = { readonly panel: Panel; readonly slide?: string };

function Unreadable({ editing: { text, discardSaved }, problem }: Props & { readonly problem: DeckProblem }) {
  return (
    <div class="builder-form builder-notice" role="alert">
      <p>
        {text('saved.unreadable')} {problemText(text, problem)}
      </p>
      <p class="button-row">
        <button type="button" class="button" onClick={() => saveJsonFile(FILE_NAME, savedDeckText() ?? '')}>
          {text('saved.download')}
        </button>
        <button type="button" class="button" onClick={discardSaved}>
          {text('saved.discard')}
        </button>
      </p>
    </div>
  );
}

function Summary({ editing: { lang, text, deck, canUndo, undo, failure } }: Props) {
  const count = deck.slides.length;
  return (
    <div class="builder-summary">
      <p role="status">
        <b>
          {text(count === 1 ? 'total.one' : 'total.many', {
            count,
            time: clockText(totalSeconds(deck) * 1000),
          })}
        </b>
      </p>
      <button type="button" class="button" aria-disabled={!canUndo} onClick={undo}>
        {text('undo')}
      </button>
      <a
        class="button"
        href={`${pagePath(lang, 'presenter/modules')}?view=solo&deck=own`}
        target="_blank"
        rel="noopener"
      >
        {text('preview')}
      </a>
      <a class="button button-primary" href={`${pagePath(lang, 'presenter')}?deck=own`}>
        {text('present')}
      </a>
      {failure ? (
        <p class="builder-notice" role="alert">
          {text(`failure.${failure}`, {
            slides: LIMITS.slides,
            demos: LIMITS.demos,
            megabytes: LIMITS.fileBytes / 1e6,
          })}
        </p>
      ) : null}
    </div>
  );
}

function Builder({ lang, modules }: { readonly lang: Lang; readonly modules: readonly CourseModule[] }) {
  const text = deckTexts(lang);
  const state = useDeck();
  const [courseSlides, setCourseSlides] = useState<readonly SlideInfo[]>([]);
  const [shown, setShown] = useState<Shown>({ panel: 'library' });
  const panel = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    setCourseSlides(slidesOnPage());
    if (handedOverRun() !== undefined) setShown({ panel: 'record' });
  }, []);
  useLayoutEffect(() => {
    panel.current?.scrollTo({ top: 0 });
    if (shown.slide) panel.current?.querySelector<HTMLElement>('input, textarea')?.focus();
  }, [shown]);

  const select = (slide: string) => setShown({ panel: 'library', slide });
  const editing: Editing = { ...state, lang, text, modules, courseSlides, select };
  if (state.unreadable) return <Unreadable editing={editing} problem={state.unreadable} />;

  const addText = () => {
    const blank = state.deck.slides.find((one) => one.kind === 'text' && one.title + one.body === '');
    if (blank) return select(blank.id);
    const id = newSlideId(state.deck);
    const slide = { kind: 'text', id, title: '', body: '', notes: '', seconds: 60, reveal: false } as const;
    return state.change((deck) => withSlide(deck, slide)) ? select(id) : undefined;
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
  return (
    <div class="builder not-content wide" id="deck-builder">
      <section class="builder-deck" aria-label={text('deck')}>
        <Summary editing={editing} />
        <SlideList editing={editing} selected={selected?.id} />
      </section>
      <section class="builder-work" aria-label={text('work')}>
        <div class="builder-tabs">
          {tab('library')}
          {tab('questions')}
          {tab('record')}
          {tab('file')}
          <button type="button" class="button builder-add" onClick={addText}>
            <Plus size={16} aria-hidden="true" /> {text('addText')}
          </button>
        </div>
        <div class="builder-panel" ref={panel}>
          {selected ? (
            <SlideEditor key={selected.id} editing={editing} slide={selected} />
          ) : (
            <Content editing={editing} />
          )}
        </div>
      </section>
    </div>
  );
}

export default guarded(Builder);
