import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { byKey } from '../../../../src/course/quiz/local-bank.ts';
import { rightAnswer } from '../../../../src/course/quiz/right-answer.ts';
import { retiredBank } from '../../../../src/site/quizzes/bank.ts';
import {
  type CardFace,
  deckOf,
  dueTextsByGrade,
  ratingOf,
} from '../../../../src/widgets/study/cards/model.ts';
import { QuestionCard } from '../../../../src/widgets/study/cards/QuestionCard.tsx';

describe('new cards', () => {
  const card = (id: string, part: string, lesson: string): CardFace => ({
    id,
    module: part,
    part,
    term: id,
    full: '',
    meaning: '',
    isTwoWay: false,
    lesson: { id: lesson, name: '', href: '' },
  });
  const cards = [card('rto', 'basics', 'L0.1'), card('node', 'clustering', 'L1.1')];
  const ids = (deck: string, read: string[], schedule = {}) => [
    ...deckOf(cards, deck, 'term', schedule, read).keys(),
  ];

  it('come from the lessons that were read', () => {
    expect([ids('', ['L1.1']), ids('term', ['L1.1'])]).toEqual([['term/node'], ['term/node']]);
  });

  it('come from any lesson of a chosen part, or if no lesson was read', () => {
    expect([ids('basics', ['L1.1']), ids('', [])]).toEqual([['term/rto'], ['term/rto', 'term/node']]);
  });

  it('do not displace a card that was begun', () => {
    expect(ids('', ['L1.1'], { 'term/rto': { due: 1 } })).toEqual(['term/rto', 'term/node']);
  });
});

it.each(['single', 'multiple', 'numeric', 'order', 'match'])(
  'a missed %s question is answered again',
  (type) => {
    const question = [...byKey(retiredBank('en')).values()].find((one) => one.type === type);
    const nextDueTexts = dueTextsByGrade(undefined, 0, 'en');
    const html = render(
      <QuestionCard lang="en" seed={0} question={question} nextDueTexts={nextDueTexts} onGrade={() => {}} />,
    );
    expect(html).toMatch(/<form.*<(input|select|button).*type="submit"/s);
    expect([ratingOf(question, rightAnswer(question, 'en')), ratingOf(question, undefined)]).toEqual([3, 1]);
  },
);
