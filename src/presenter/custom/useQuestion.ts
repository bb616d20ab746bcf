import { useEffect, useState } from 'preact/hooks';
import { moduleOfKey } from '../../course/quiz/key.ts';
import type { LocalQuestion } from '../../course/quiz/local-question.ts';
import { loadQuestions } from '../../widgets/study/quiz/load-bank.ts';
import { loadWithRetry } from '../../widgets/ui/frame/import-with-retry.ts';
import { useLang } from '../../widgets/ui/frame/lang.ts';

const MODULE = /^M(?:\d|1[01])$/;

/** Loads the quiz question with the given key for a question slide. */
export function useQuestion(key: string): LocalQuestion | 'loading' | 'missing' {
  const lang = useLang();
  const [loaded, setLoaded] = useState<{ readonly key: string; readonly question?: LocalQuestion }>();
  useEffect(() => {
    let isCurrent = true;
    const modules = [moduleOfKey(key)].filter((module) => MODULE.test(module));
    void loadWithRetry(() => loadQuestions(lang, modules, [key])).then(
      (questions) => isCurrent && setLoaded({ key, question: questions.get(key) }),
    );
    return () => {
      isCurrent = false;
    };
  }, [lang, key]);
  return loaded?.key === key ? (loaded.question ?? 'missing') : 'loading';
}
