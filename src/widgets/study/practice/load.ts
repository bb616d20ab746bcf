/** Downloads the practice page's questions and flash cards. A failed download shows a notice that offers a retry. */
import { useLayoutEffect, useState } from 'preact/hooks';
import { faceIdOf, isCardId } from '#course/practice/catalog.ts';
import { type Plan, roundOf } from '#course/practice/plan.ts';
import type { PracticeRound } from '#course/practice/practice-round.ts';
import { type CaseDraw, keyOfDraw } from '#course/practice/puzzle.ts';
import { moduleOfKey } from '#course/quiz/key.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { Lang } from '#i18n/language.ts';
import { loadWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { type CardFace, loadCardFaces } from '../cards/faces.ts';
import { loadCases, loadQuestions } from '../quiz/load-bank.ts';

/** `unknown` stands for a key that is invalid, or that the course no longer has. */
export type LoadedItem = LocalQuestion | CardFace | 'unknown';

async function loadItem(lang: Lang, key: string): Promise<LoadedItem> {
  if (isCardId(key)) return (await loadCardFaces(lang)).find(({ id }) => id === faceIdOf(key)) ?? 'unknown';
  const questions = await loadQuestions(lang, moduleOfKey(key).match(/^M\d+$/) ?? [], [key]);
  return questions.get(key) ?? 'unknown';
}

/** Fills the caches. A failure is reported when the item is needed. */
export function preloadItems(lang: Lang, keys: readonly string[]): void {
  for (const key of keys) loadItem(lang, key).catch(() => undefined);
}

/** Undefined until the item has arrived. */
export function useItem(key: string | undefined): LoadedItem | undefined {
  const lang = useLang();
  const [loaded, setLoaded] = useState<ReadonlyMap<string, LoadedItem>>(new Map());
  useLayoutEffect(() => {
    if (key === undefined) return;
    void loadWithRetry(() => loadItem(lang, key)).then((item) =>
      setLoaded((others) => new Map(others).set(key, item)),
    );
  }, [key]);
  return loaded.get(key ?? '');
}

/** Downloads the generated picture questions of a round, and in parallel what its first question needs. */
export function loadRound(lang: Lang, plan: Plan): Promise<PracticeRound> {
  const firstKeys = plan.items.slice(0, 1).map(({ key, draw }) => draw?.entry.example ?? key);
  preloadItems(lang, firstKeys);
  return roundOf(plan, (family) => loadCases(lang, family));
}

export const loadPuzzleKey = async (lang: Lang, puzzle: CaseDraw): Promise<string> =>
  keyOfDraw(puzzle, await loadWithRetry(() => loadCases(lang, puzzle.entry.family)));
