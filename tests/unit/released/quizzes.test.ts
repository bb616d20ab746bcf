import { expect, test } from 'vitest';
import { parseCardHistory } from '#course/cards/saved-cards.ts';
import { migrate } from '#course/progress/migrate.ts';
import { readSection } from '#course/progress/saved-progress.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { currentQuestionId, wrongIds } from '#course/quiz/round.ts';
import { parseRound, withKnownQuestions } from '#course/quiz/saved-round.ts';
import { retiredBank } from '#site/quizzes/bank.ts';
import { OPENED } from './opened.ts';

const RETIRED = { de: byKey(retiredBank('de')), en: byKey(retiredBank('en')) };
const plain = (text = '') => text.replace(/[\s`]/g, '');

test.each(OPENED.firstQuizzes)(
  '$name keeps its questions, answers and marks',
  ({ local = {}, page, expected }) => {
    const questions = RETIRED[page?.startsWith('/en/') ? 'en' : 'de'];
    const { round } = JSON.parse(Object.values(local)[0]);
    const [stored] = readSection(migrate(local).record, 'quizzes').values();
    expect(parseRound(stored)).toEqual({ kind: 'found', round });
    expect(withKnownQuestions(round, questions)).toBe(round);
    expect(wrongIds(round, questions)).toEqual(round.missed);

    const asked = questions.get(currentQuestionId(round));
    expect(plain(asked?.question)).toBe(plain(expected.shown.asked));
    const chosen = round.given[asked?.id]?.chosen ?? [];
    for (const at of chosen)
      expect(plain(expected.kept.answer.join())).toContain(plain(asked.options[at].text));
  },
);

test.each(OPENED.firstCards)('$name keeps every card', ({ local }) => {
  const cards = [...readSection(migrate(local).record, 'cards')].map(([id, card]) => [
    id,
    parseCardHistory(card),
  ]);
  expect(Object.fromEntries(cards)).toEqual(JSON.parse(local['quorate.cards']).cards);
});
