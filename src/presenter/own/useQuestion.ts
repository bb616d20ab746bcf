import { useEffect, useState } from 'preact/hooks';
import { moduleOfKey } from '../../course/quiz/key.ts';
import type { LocalQuestion } from '../../course/quiz/local-question.ts';
import { loadQuestions } from '../../widgets/study/quiz/load-bank.ts';
import { waitForRetry } from '../../widgets/ui/frame/download-notice.ts';
import type { Lang } from '../../widgets/ui/frame/texts.ts';

const MODULE = /^M(?:\d|1[01])$/;

/** Shows the page's download notice after a failure, until a retry succeeds. */
export function withRetry<T>(load: () => Promise<T>): Promise<T> {
  return load().catch(() => waitForRetry(false).then(() => withRetry(load)));
}

export function useQuestion(lang: Lang, key: string): LocalQuestion | 'loading' | 'missing' {
  const [loaded, setLoaded] = useState<{ readonly key: string; readonly question?: LocalQuestion }>();
  useEffect(() => {
    let isCurrent = true;
    const modules = [moduleOfKey(key)].filter((module) => MODULE.test(module));
    void withRetry(() => loadQuestions(lang, modules, [key])).then(
      (questions) => isCurrent && setLoaded({ key, question: questions.get(key) }),
    );
    return () => {
      isCurrent = false;
    };
  }, [lang, key]);
  return loaded?.key === key ? (loaded.question ?? 'missing') : 'loading';
}
