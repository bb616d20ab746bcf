/**
 * Runs one round of a quiz: loads its questions and keeps its progress in the saved progress. Answers given in
 * another browser tab show up at once.
 */
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { readEntry } from '#course/progress/saved-progress.ts';
import { drawAcrossLessons, drawQuiz } from '#course/quiz/draw.ts';
import { drawPartQuiz } from '#course/quiz/draw-part.ts';
import { type Answer, isRightAnswer } from '#course/quiz/grade.ts';
import { idOfKey } from '#course/quiz/key.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import {
  type Questions,
  type Round,
  scoreOf,
  startRound,
  withAnswer,
  withNext,
  withRetry,
} from '#course/quiz/round.ts';
import { parseRound, toSavedRound, withKnownQuestions } from '#course/quiz/saved-round.ts';
import type { Lang } from '#i18n/language.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { loadBank, loadCases, loadPictureEntries, loadQuestions } from './load-bank.ts';
import { addMissedCard } from './missed.ts';

export interface QuizSpec {
  readonly lang: Lang;
  /** The quiz's id in the saved progress: a module's slug, a part's `quiz`, `course` or `mixed`. */
  readonly quiz: string;
  /** The ids of the modules from which the questions are drawn. */
  readonly modules: readonly string[];
  /** If given, the questions are drawn from these lessons only, spread over all of them. */
  readonly lessons?: readonly string[] | undefined;
  readonly size: number;
  /** About a third of the questions on the `lessons` are picture questions. */
  readonly hasPictures?: boolean;
}

/**
 * A notice about the saved round: it refers to questions that no longer exist (`outdated`), is unreadable (`damaged`)
 * or comes from a `newer` version.
 */
type Notice = 'outdated' | 'damaged' | 'newer';

interface Loaded {
  /** The question keys that were requested; some may no longer exist. */
  readonly keys: readonly string[];
  readonly questions: Questions;
}

async function drawKeys(spec: QuizSpec, seed: number): Promise<readonly string[]> {
  const { lang, modules, lessons, size, hasPictures } = spec;
  const [bank, entries] = await Promise.all([
    loadBank(lang, modules),
    hasPictures && loadPictureEntries(lang),
  ]);
  if (!lessons) return drawQuiz(bank, seed, size);
  if (!entries) return drawAcrossLessons(bank, lessons, seed, size);
  return drawPartQuiz({ bank, entries, casesOf: (family) => loadCases(lang, family) }, lessons, seed, size);
}

export function useRound(spec: QuizSpec) {
  const { lang, quiz, modules } = spec;
  const { record, isLoaded } = useProgress();
  const entry = readEntry(record, 'quizzes', quiz);
  const saved = useMemo(() => parseRound(entry), [entry]);
  const stored = saved.kind === 'found' ? saved.round : undefined;
  const [{ keys, questions }, setLoaded] = useState<Loaded>({ keys: [], questions: new Map() });
  const [hasFailed, setFailed] = useState(false);
  const [hasActed, setActed] = useState(false);

  const needed = stored ? [...stored.queue, ...stored.missed] : [];
  const hasLoadedQuestions = needed.every((key) => keys.includes(key));
  const load = () => {
    setFailed(false);
    loadQuestions(lang, modules, needed).then(
      (found) => setLoaded({ keys: needed, questions: found }),
      () => setFailed(true),
    );
  };
  useLayoutEffect(() => {
    if (!hasLoadedQuestions) load();
  }, [hasLoadedQuestions, stored?.seed]);

  const known = stored && hasLoadedQuestions ? withKnownQuestions(stored, questions) : undefined;
  const round = known && known.queue.length > 0 ? known : undefined;
  const save = (next: Round) => {
    setActed(true);
    progressStore.set('quizzes', quiz, toSavedRound(next));
    const score = scoreOf(next);
    if (score) progressStore.set('scores', quiz, score);
  };
  const start = async () => {
    setFailed(false);
    const [seed = 1] = crypto.getRandomValues(new Int32Array(1));
    const drawn = await drawKeys(spec, seed).catch(() => undefined);
    const added = drawn && (await loadQuestions(lang, modules, drawn).catch(() => undefined));
    if (!drawn || !added) return setFailed(true);
    setLoaded({ keys: [...needed, ...drawn], questions: new Map([...questions, ...added]) });
    save(startRound(drawn, seed));
  };
  const found = known === stored ? 'none' : 'outdated';
  const initialNotice = saved.kind === 'found' ? found : saved.kind;
  const notice: Notice | undefined =
    hasActed || !hasLoadedQuestions || initialNotice === 'none' ? undefined : initialNotice;
  return {
    isReady: isLoaded && hasLoadedQuestions,
    hasFailed,
    notice,
    round,
    questions,
    best: readEntry(record, 'scores', quiz),
    start,
    reload: hasLoadedQuestions ? start : load,
    answer: (question: LocalQuestion, given: Answer) => {
      if (!round) return;
      save(withAnswer(round, question, given));
      const isRight = isRightAnswer(question, given);
      if (round.pass === 1)
        progressStore.set('quizAnswers', idOfKey(question.id), {
          isRight,
          answeredAt: Date.now(),
          key: question.id,
        });
      if (!isRight) addMissedCard(question.id);
    },
    next: () => round && save(withNext(round)),
    retry: () => round && save(withRetry(round, questions)),
  };
}
