/** Renders the deck builder's buttons that swap a slide's picture question for the next variant of a difficulty. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { idOfKey } from '#course/quiz/key.ts';
import { caseKey, casesOf, type PictureEntry } from '#course/quiz/pictures/entry.ts';
import type { CaseLevel } from '#course/quiz/pictures/family.ts';
import { loadCases, loadPictureEntries } from '#widgets/study/quiz/load-bank.ts';
import { Button } from '#widgets/ui/controls/Button.tsx';
import { loadWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import type { SlideOf } from '../custom/deck.ts';
import type { Props } from './context.ts';
import { withSlide } from './edit.ts';

export function OtherCase({
  editing,
  slide,
}: Props & { readonly slide: SlideOf<'question'> }): JSX.Element | null {
  const { lang, text, change } = editing;
  const [entries, setEntries] = useState<readonly PictureEntry[]>([]);
  useEffect(() => void loadWithRetry(() => loadPictureEntries(lang)).then(setEntries), []);
  const entry = entries.find(({ id }) => id === idOfKey(slide.key));
  if (!entry?.levels.length) return null;
  const takeNext = async (level: CaseLevel): Promise<void> => {
    const cases = await loadWithRetry(() => loadCases(lang, entry.family));
    const keys = casesOf(entry, cases, level).map((facts) => caseKey(entry, facts));
    // The slide may have been edited or removed during the download.
    change((deck) => {
      const current = deck.slides.find(({ id }) => id === slide.id);
      if (current?.kind !== 'question') return deck;
      const key = keys[(keys.indexOf(current.key) + 1) % keys.length] ?? current.key;
      return withSlide(deck, { ...current, key });
    });
  };
  return (
    <div class="builder-check">
      {entry.levels.map((level) => (
        <Button key={level} onClick={() => takeNext(level)}>
          {text(`otherCase.${level}`)}
        </Button>
      ))}
    </div>
  );
}
