import { useEffect, useState } from 'preact/hooks';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { Questions } from '#course/quiz/round.ts';
import { loadWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { loadSlideQuestions } from './questions.ts';

interface Loaded {
  readonly keys: readonly string[];
  readonly questions: Questions;
}

/** Loads the quiz questions with the given keys. Until they arrive, it returns those of the keys before. */
export function useQuestions(keys: readonly string[]): Loaded {
  const lang = useLang();
  const [loaded, setLoaded] = useState<Loaded>({ keys: [], questions: new Map() });
  useEffect(() => {
    let isCurrent = true;
    void loadWithRetry(() => loadSlideQuestions(lang, keys)).then(
      (questions) => isCurrent && setLoaded({ keys, questions }),
    );
    return () => {
      isCurrent = false;
    };
  }, [lang, keys.join()]);
  return loaded;
}

/** Loads the quiz question with the given key for a question slide. */
export function useQuestion(key: string): LocalQuestion | 'loading' | 'missing' {
  const { keys, questions } = useQuestions([key]);
  return keys.includes(key) ? (questions.get(key) ?? 'missing') : 'loading';
}
