/**
 * Downloads the quiz questions with the given keys and passes them to `children`. Until then, it shows a loading
 * message or a retry button.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Questions } from '#course/quiz/round.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { loadQuestions } from './load-bank.ts';
import { quizTexts } from './texts.ts';

interface Props {
  readonly keys: readonly string[];
  /** The modules that the keys may come from. */
  readonly modules: readonly string[];
  readonly children: (questions: Questions) => ComponentChildren;
}

export function WithQuestions({ keys, modules, children }: Props) {
  const lang = useLang();
  const text = quizTexts(lang);
  const [state, setState] = useState<Questions | 'loading' | 'failed'>('loading');
  useEffect(() => {
    if (state === 'loading') loadQuestions(lang, modules, keys).then(setState, () => setState('failed'));
  }, [state]);
  if (state === 'loading') return <p role="status">{text('loading')}</p>;
  if (state !== 'failed') return <>{children(state)}</>;
  return (
    <p role="alert">
      {text('notice.failed')} <Button onClick={() => setState('loading')}>{text('reload')}</Button>
    </p>
  );
}
