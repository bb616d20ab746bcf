/** The flash cards and the bet, from the storage keys of each release. */
import { render } from '@testing-library/preact/pure';
import { afterEach, expect, test, vi } from 'vitest';
import { dueCards } from '#course/cards/due.ts';
import { candidatesOf } from '#course/practice/candidates.ts';
import { faceIdOf, isCardId } from '#course/practice/catalog.ts';
import { moduleOfKey } from '#course/quiz/key.ts';
import { cardFaces, practiceCatalog } from '#site/quizzes/practice.ts';
import BetWidget from '#widgets/study/bet/Bet.tsx';
import { loadQuestions } from '#widgets/study/quiz/load-bank.ts';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { squeeze } from '../../released/read-page.ts';
import { madeAt, type Sample } from '../../released/samples.ts';
import { OPENED } from './opened.ts';
import { serveQuestions } from './questions.ts';

/** Returns the language of the sample's page. */
function restore(sample: Sample) {
  vi.setSystemTime(madeAt(sample));
  for (const entry of Object.entries(sample.local)) localStorage.setItem(...entry);
  progressStore.setBackend(localBackend());
  return sample.page.startsWith('/en/') ? 'en' : 'de';
}

afterEach(() => progressStore.setBackend(localBackend()));

test.each(OPENED.dueCards)('$name has the same cards due, in the same order', async (sample) => {
  vi.stubGlobal('fetch', serveQuestions);
  const lang = restore(sample);
  const { record } = progressStore;
  const { card: offered } = candidatesOf({
    record,
    catalog: practiceCatalog(lang),
    nowMs: Date.now(),
    seed: 1,
  });
  const keys = dueCards(record, Date.now()).map(([id, { key }]) => key ?? id);
  const fronts = keys.map(async (key) => {
    if (!isCardId(key)) return (await loadQuestions(lang, [moduleOfKey(key)], [key])).get(key).question;
    const face = cardFaces(lang).find(({ id }) => id === faceIdOf(key));
    return face.id === key ? face.term : face.meaning;
  });
  const shown = (await Promise.all(fronts)).map((front) => squeeze(front.replace(/[`*]/g, '')));
  expect(shown.slice(0, sample.expected.kept.due.length)).toEqual(sample.expected.kept.due.map(squeeze));
  expect(offered.map(({ key }) => key)).toEqual(expect.arrayContaining(keys));
});

test.each(OPENED.firstBets)('$name is shown as placed', (sample) => {
  render(<BetWidget lang={restore(sample)} />);
  for (const duration of sample.expected.kept.durations)
    expect(squeeze(document.body.textContent)).toContain(squeeze(duration));
});
