/** The hints of a step, revealed one at a time. */
import type { VNode } from 'preact';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { reveal } from '../../workbench/guide/reveal.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly hints: readonly (string | VNode)[];
  readonly shown: number;
}

export function Hints({ hints, shown }: Omit<Props, 'lang'>) {
  return (
    <ol class="lab-hints" aria-live="polite">
      {hints.slice(0, shown).map((hint) => (
        <li key={typeof hint === 'string' ? hint : ''} ref={reveal}>
          {typeof hint === 'string' ? <Words text={hint} /> : hint}
        </li>
      ))}
    </ol>
  );
}

export function HintButton({ lang, hints, shown, onShow }: Props & { readonly onShow: () => void }) {
  if (hints.length === 0) return null;
  const hasMore = shown < hints.length;
  // Not `disabled`: the button would lose the keyboard focus with the last hint.
  return (
    <button type="button" class="button" aria-disabled={!hasMore} onClick={hasMore ? onShow : undefined}>
      {labTexts(lang)('hint', { number: Math.min(shown + 1, hints.length), hints: hints.length })}
    </button>
  );
}
