/** Renders the daily puzzle, one shareable picture question: its teaser box, and the screen on which it is answered. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { readRound } from '#course/practice/practice-round.ts';
import { puzzleOf, puzzleState, withPuzzleResult } from '#course/practice/puzzle.ts';
import { hasPractisedToday } from '#course/practice/today.ts';
import { readSection, type SavedProgress } from '#course/progress/saved-progress.ts';
import { type Answer, isRightAnswer } from '#course/quiz/grade.ts';
import type { PictureEntry } from '#course/quiz/pictures/entry.ts';
import { Button, LinkButton } from '../../ui/controls/Button.tsx';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { frameTexts } from '../../ui/frame/frame-texts.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { QuestionForm } from '../quiz/QuestionForm.tsx';
import { QuestionScreen } from '../quiz/QuestionScreen.tsx';
import { puzzleLink } from './link.ts';
import { loadPuzzleKey, useItem } from './load.ts';
import { LoadingScreen } from './RoundScreen.tsx';
import { practiceTexts } from './texts.ts';

interface Props {
  readonly entries: readonly PictureEntry[];
}

export function PuzzleBox({ entries, onPlay }: Props & { readonly onPlay: () => void }): JSX.Element {
  const lang = useLang();
  const text = practiceTexts(lang);
  const state = puzzleState(useProgress().record, Date.now());
  const link = async (): Promise<string> => {
    const puzzle = puzzleOf(entries, Date.now());
    return puzzleLink(puzzle ? await loadPuzzleKey(lang, puzzle) : '');
  };
  return (
    <section class="practice-box practice-puzzle">
      <h2>{text('puzzle')}</h2>
      <p>{text(`puzzle.${state}`)}</p>
      <div class="button-row">
        <Button onClick={onPlay}>{text(state === 'open' ? 'puzzle.play' : 'puzzle.replay')}</Button>
        <CopyButton
          label={text('puzzle.send')}
          copied={text('puzzle.copied')}
          refused={frameTexts(lang)('linkShown')}
          content={link}
          isWebOnly
        />
      </div>
    </section>
  );
}

interface ScreenProps extends Props {
  readonly caseKey: string;
  readonly onClose: () => void;
  readonly onStart: () => void;
  readonly onDamaged: () => void;
}

const isLearner = (record: SavedProgress): boolean =>
  readRound(record) !== undefined ||
  (['tour', 'lessons', 'placement'] as const).some((section) => readSection(record, section).size > 0);

export function PuzzleScreen({ entries, caseKey, onClose, onStart, onDamaged }: ScreenProps): JSX.Element {
  const lang = useLang();
  const text = practiceTexts(lang);
  const item = useItem(caseKey);
  const [settled, setSettled] = useState<Answer>();
  useEffect(() => {
    if (item === 'unknown') onDamaged();
  }, [item]);
  if (typeof item !== 'object' || !('type' in item)) return <LoadingScreen onClose={onClose} />;

  // Only today's puzzle is recorded. A shared link may contain that of another day.
  const settle = async (answer: Answer): Promise<void> => {
    setSettled(answer);
    const nowMs = Date.now();
    const puzzle = puzzleOf(entries, nowMs);
    if (
      puzzle &&
      caseKey.startsWith(`${puzzle.entry.id}~`) &&
      caseKey === (await loadPuzzleKey(lang, puzzle))
    )
      progressStore.update((record) => withPuzzleResult(record, isRightAnswer(item, answer), nowMs));
  };
  return (
    <QuestionScreen at={0} count={1} onClose={onClose}>
      <QuestionForm
        id="puzzle"
        question={item}
        seed={0}
        label={text('puzzle.label')}
        settled={settled}
        onSettle={settle}
      >
        {isLearner(progressStore.record) ? (
          <Button isPrimary onClick={onStart}>
            {text(hasPractisedToday(progressStore.record, Date.now()) ? 'more' : 'start')}
          </Button>
        ) : (
          <LinkButton isPrimary href={pagePath(lang, 'tour')}>
            {text('tour')}
          </LinkButton>
        )}
      </QuestionForm>
    </QuestionScreen>
  );
}
