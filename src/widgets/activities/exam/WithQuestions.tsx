/** Downloads the questions of an attempt before it renders them. */
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { EXAM_MODULES } from '../../../course/exam/blueprint.ts';
import type { Questions } from '../../../course/quiz/round.ts';
import { loadQuestions } from '../../study/quiz/load-bank.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { examTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly keys: readonly string[];
  /** The modules that the keys may come from. */
  readonly modules?: readonly string[] | undefined;
  readonly children: (questions: Questions) => ComponentChildren;
}

export function WithQuestions({ lang, keys, modules = EXAM_MODULES, children }: Props) {
  const text = examTexts(lang);
  const [state, setState] = useState<Questions | 'loading' | 'failed'>('loading');
  useEffect(() => {
    if (state === 'loading') loadQuestions(lang, modules, keys).then(setState, () => setState('failed'));
  }, [state]);
  if (state === 'loading') return <p role="status">{text('loading')}</p>;
  if (state !== 'failed') return <>{children(state)}</>;
  return (
    <p role="alert">
      {text('notLoaded')}{' '}
      <button type="button" class="button" onClick={() => setState('loading')}>
        {text('retry')}
      </button>
    </p>
  );
}
