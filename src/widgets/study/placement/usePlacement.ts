/** Runs the placement test: loads its questions and keeps its progress in the saved progress. */
import { useEffect, useMemo, useState } from 'preact/hooks';
import {
  drawPlacement,
  gradePlacement,
  PLACEMENT_QUIZ,
  type PlacementModule,
  withPlacementAnswer,
} from '#course/advice/placement.ts';
import { readEntry, withEntry } from '#course/progress/saved-progress.ts';
import type { Answer } from '#course/quiz/grade.ts';
import { moduleOfKey } from '#course/quiz/key.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { currentQuestionId, type Questions, startRound } from '#course/quiz/round.ts';
import { parseRound, toSavedRound } from '#course/quiz/saved-round.ts';
import { useConfirm } from '../../ui/controls/useConfirm.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { loadBank, loadQuestions } from '../quiz/load-bank.ts';
import { placementTexts } from './texts.ts';

export function usePlacement(modules: readonly PlacementModule[], lessonCount: number) {
  const lang = useLang();
  const text = placementTexts(lang);
  const { askFirst, dialog } = useConfirm();
  const { record, isLoaded } = useProgress();
  const [bank, setBank] = useState<Questions>();
  const [hasFailed, setFailed] = useState(false);
  const questions: Questions = bank ?? new Map();
  const result = readEntry(record, 'placement', 'result');
  const entry = readEntry(record, 'quizzes', PLACEMENT_QUIZ);
  const saved = useMemo(() => parseRound(entry), [entry]);
  const stored = saved.kind === 'found' ? saved.round : undefined;
  const isUsable =
    stored?.queue.every((key) => questions.has(key)) && currentQuestionId(stored) !== undefined;
  const round = isUsable ? stored : undefined;

  const load = async () => {
    setFailed(false);
    const files = new Set(modules.flatMap((module) => module.questions.map(moduleOfKey)));
    // A test that was begun in an earlier version may contain questions that have since been retired.
    const keys = stored?.queue ?? [];
    const loaded = await Promise.all([
      loadBank(lang, [...files]),
      loadQuestions(lang, [...files], keys),
    ]).catch(() => setFailed(true));
    if (!loaded) return undefined;
    const [current, begun] = loaded;
    setBank(new Map([...begun, ...byKey(current)]));
    return current;
  };
  useEffect(() => {
    if (stored && !bank) void load();
  }, [stored?.seed]);

  const begin = async () => {
    const loaded = await load();
    if (!loaded) return;
    const [seed = 1] = crypto.getRandomValues(new Int32Array(1));
    const previous = result ? [...result.right, ...result.wrong, ...result.unknown] : [];
    const drawn = drawPlacement(loaded, modules, seed, previous);
    progressStore.set('quizzes', PLACEMENT_QUIZ, toSavedRound(startRound(drawn, seed)));
  };
  const start = () =>
    askFirst(
      result && { title: text('repeatTitle'), warning: text('repeatWarning'), action: text('repeatNow') },
      begin,
    );
  const cancel = () => {
    const question = { title: text('cancelTitle'), warning: text('cancelWarning'), action: text('discard') };
    askFirst(round && round.at > 0 && question, () =>
      progressStore.set('quizzes', PLACEMENT_QUIZ, undefined),
    );
  };
  const answer = (given: Answer) => {
    if (!round) return;
    const next = withPlacementAnswer(round, given);
    const isOver = currentQuestionId(next) === undefined;
    const nowMs = Date.now();
    progressStore.update((latest) => {
      const updatedRecord = withEntry(
        latest,
        'quizzes',
        PLACEMENT_QUIZ,
        isOver ? undefined : toSavedRound(next),
        nowMs,
      );
      return isOver
        ? withEntry(
            updatedRecord,
            'placement',
            'result',
            { ...gradePlacement(next, questions, modules, nowMs), lessonCount },
            nowMs,
          )
        : updatedRecord;
    });
  };
  const isAwaitingQuestions = stored !== undefined && !bank;
  return {
    result: isAwaitingQuestions ? undefined : result,
    round,
    question: round && questions.get(currentQuestionId(round) ?? ''),
    isReady: isLoaded && !isAwaitingQuestions,
    hasFailed,
    /** Whether a started test cannot be resumed, because it is damaged or its questions have changed. */
    isLost: entry !== undefined && !isAwaitingQuestions && !round,
    start: isAwaitingQuestions ? load : start,
    cancel,
    answer,
    dialog,
  };
}
