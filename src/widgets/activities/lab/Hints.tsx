/** The hints of a step, revealed one at a time. */
import type { BothLanguages } from '../../../course/demo/screenplay.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { reveal } from './reveal.ts';
import { labTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly hints: readonly BothLanguages[];
  readonly shown: number;
}

export function Hints({ lang, hints, shown }: Props) {
  return (
    <ol class="lab-hints" aria-live="polite">
      {hints.slice(0, shown).map((hint) => (
        <li key={hint.en} ref={reveal}>
          <Words text={hint[lang]} />
        </li>
      ))}
    </ol>
  );
}

export function HintButton({ lang, hints, shown, onShow }: Props & { readonly onShow: () => void }) {
  const hasMore = shown < hints.length;
  // Not `disabled`: the button would lose the keyboard focus with the last hint.
  return (
    <button type="button" class="button" aria-disabled={!hasMore} onClick={hasMore ? onShow : undefined}>
      {labTexts(lang)('hint', { number: Math.min(shown + 1, hints.length), hints: hints.length })}
    </button>
  );
}
