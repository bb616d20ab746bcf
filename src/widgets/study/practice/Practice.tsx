/** Renders the practice page, and switches between its home screen, a round of questions, the result and the puzzle. */
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Block } from '#course/exam/blueprint.ts';
import type { Catalog } from '#course/practice/catalog.ts';
import { type Plan, planRound } from '#course/practice/plan.ts';
import { isFinished, openRound, readRound, withRound } from '#course/practice/practice-round.ts';
import { puzzleOf } from '#course/practice/puzzle.ts';
import type { SavedProgress } from '#course/progress/saved-progress.ts';
import { useConfirm } from '../../ui/controls/useConfirm.tsx';
import { onAddressChange } from '../../ui/frame/address.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { loadWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import PartQuizzes, { type ListedQuiz, QUIZ_ANCHOR } from '../quiz/PartQuizzes.tsx';
import '../quiz/quiz.css';
import { Home } from './Home.tsx';
import { type View, viewInAddress, writeView } from './link.ts';
import { loadPuzzleKey, loadRound } from './load.ts';
import { PuzzleBox, PuzzleScreen } from './Puzzle.tsx';
import './practice.css';
import { Readiness } from './Readiness.tsx';
import { RoundResult } from './RoundResult.tsx';
import { LoadingScreen, RoundScreen } from './RoundScreen.tsx';
import { practiceTexts } from './texts.ts';

interface Props {
  readonly catalog: Catalog;
  /** The names of the exam's blocks, in their order. */
  readonly blockNames: readonly string[];
  readonly quizzes: readonly ListedQuiz[];
}

function hasOpenRound(record: SavedProgress, block?: Block): boolean {
  const practice = openRound(record, Date.now());
  return practice !== undefined && (!block || practice.block === block.id);
}

const randomSeed = (): number => crypto.getRandomValues(new Uint32Array(1))[0] ?? 1;

function Practice({ catalog, blockNames, quizzes }: Props): JSX.Element {
  const lang = useLang();
  const text = practiceTexts(lang);
  const { record, isLoaded } = useProgress();
  const { askFirst, dialog } = useConfirm();
  const [view, setView] = useState<View | 'loading'>();
  /** Counts the changes of view, so that a slow download cannot undo a later one. */
  const changes = useRef(0);
  const practice = useMemo(() => readRound(record), [record]);
  // The seed is kept until a round starts, so that the home screen describes the round that will follow.
  const seed = useRef(0);
  const planFor = (block?: Block): Plan => {
    seed.current ||= randomSeed();
    return planRound({ record: progressStore.record, catalog, nowMs: Date.now(), seed: seed.current, block });
  };

  const show = (next: View | 'loading'): number => {
    // A question gets a history entry of its own, so that Back returns to the home screen.
    const isHome = next !== 'loading' && (next.kind === 'home' || next.kind === 'damaged');
    if (!isHome && location.hash === '') history.pushState(null, '');
    writeView(next === 'loading' ? { kind: 'round' } : next);
    setView(next);
    return ++changes.current;
  };
  const begin = async (block?: Block): Promise<void> => {
    if (!hasOpenRound(progressStore.record, block)) {
      const plan = planFor(block);
      const change = show('loading');
      const round = await loadWithRetry(() => loadRound(lang, plan));
      if (change !== changes.current) return;
      seed.current = 0;
      progressStore.update((latest) =>
        hasOpenRound(latest, block) ? latest : withRound(latest, round, Date.now()),
      );
    }
    show({ kind: 'round' });
  };
  const start = (block?: Block): void => {
    const open = openRound(progressStore.record, Date.now());
    const isBegun = open && (open.round.pass > 1 || Object.keys(open.round.given).length > 0);
    const endsBegunRound = isBegun && !hasOpenRound(progressStore.record, block);
    const question = { title: text('end.title'), warning: text('end.warning'), action: text('end.action') };
    askFirst(endsBegunRound && question, () => begin(block));
  };
  const playPuzzle = async (): Promise<void> => {
    const puzzle = puzzleOf(catalog.pictures, Date.now());
    const change = changes.current;
    const key = puzzle && (await loadPuzzleKey(lang, puzzle));
    if (key && change === changes.current) show({ kind: 'puzzle', key });
  };
  const close = (): void => void show({ kind: 'home' });
  useLayoutEffect(() => {
    const follow = (): void => {
      const linked = viewInAddress();
      if (linked.kind === 'round') start();
      // The result screen has no URL of its own, and must survive a click on an anchor link.
      else if (linked.kind !== 'home' || changes.current === 0) show(linked);
    };
    const onBack = (): void => void (location.hash === '' && close());
    follow();
    addEventListener('popstate', onBack);
    const stopFollowing = onAddressChange(follow);
    return () => {
      removeEventListener('popstate', onBack);
      stopFollowing();
    };
  }, []);

  const puzzleBox = <PuzzleBox entries={catalog.pictures} onPlay={playPuzzle} />;
  const screen = (): JSX.Element => {
    if (view === 'loading') return <LoadingScreen onClose={close} />;
    if (view?.kind === 'puzzle') {
      const actions = { onClose: close, onStart: () => start(), onDamaged: () => show({ kind: 'damaged' }) };
      return <PuzzleScreen key={view.key} entries={catalog.pictures} caseKey={view.key} {...actions} />;
    }
    if (view?.kind === 'round' && practice)
      return isFinished(practice) ? (
        <RoundResult {...{ catalog, practice, blockNames }} onMore={() => start()} onClose={close}>
          {puzzleBox}
        </RoundResult>
      ) : (
        <RoundScreen key={practice.round.seed} practice={practice} onClose={close} />
      );
    return (
      <div class="practice-home">
        <p class="quiz-notice" role="alert">
          {view?.kind === 'damaged' ? text('damaged') : ''}
        </p>
        <Home
          plan={view && isLoaded && !hasOpenRound(record) ? planFor() : undefined}
          begun={openRound(record, Date.now())}
          takesFocus={changes.current > 1}
          onStart={() => start()}
        />
        <section>
          <h2>{text('readiness')}</h2>
          <Readiness blockNames={blockNames} onPractise={start} />
        </section>
        {puzzleBox}
        <section id={QUIZ_ANCHOR}>
          <h2>{text('quizzes')}</h2>
          <PartQuizzes lang={lang} quizzes={quizzes} />
        </section>
      </div>
    );
  };
  return (
    <div class="practice not-content" data-ready={view !== undefined && isLoaded} data-pagefind-ignore>
      {screen()}
      {dialog}
    </div>
  );
}

export default withErrorBoundary(Practice);
