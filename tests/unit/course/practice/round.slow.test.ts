import { describe, expect, it } from 'vitest';
import { dueCards } from '#course/cards/due.ts';
import { withGrade } from '#course/cards/schedule.ts';
import { BLOCKS, isInBlock } from '#course/exam/blueprint.ts';
import { candidatesOf } from '#course/practice/candidates.ts';
import { isCardId } from '#course/practice/catalog.ts';
import { readRound } from '#course/practice/practice-round.ts';
import { keyOfDraw, puzzleOf, puzzleState } from '#course/practice/puzzle.ts';
import { withoutItem, withPracticeAnswer } from '#course/practice/steps.ts';
import { hasPractisedToday } from '#course/practice/today.ts';
import { parseLog } from '#course/progress/answer-log.ts';
import { EMPTY_PROGRESS, readEntry, readSection } from '#course/progress/saved-progress.ts';
import { summarize } from '#course/progress/summary.ts';
import { idOfKey, isPictureKey, missedCardId } from '#course/quiz/key.ts';
import { familyCases, pictureEntries } from '#site/quizzes/pictures.ts';
import {
  afterReading,
  begin,
  CATALOG,
  finish,
  planOf,
  play,
  questionOf,
  right,
  withEntries,
  wrong,
} from './learner.ts';
import { noon } from './small-course.ts';

const kindOf = ({ key }) => (isCardId(key) ? 'card' : isPictureKey(key) ? 'picture' : 'text');
const logged = (record) => [...readSection(record, 'practice').values()].flatMap(parseLog);
const READ = afterReading();

describe('a planned round', () => {
  it('gives a newcomer eight easy pictures on the tour, beginning with the failover', () => {
    for (let day = 0; day < 25; day++) {
      const draws = planOf(EMPTY_PROGRESS, noon(day), day).items.map(({ draw }) => draw);
      expect(draws.map(({ level }) => level)).toEqual(Array(8).fill(1));
      expect(draws[0].entry.family).toBe('failover');
      const families = new Set(draws.map(({ entry }) => entry.family));
      expect([...families].toSorted()).toEqual(['data-loss', 'failover', 'pool', 'quorum', 'weak-point']);
    }
  });

  it('is half pictures, with questions and cards from the lessons that were read or skipped', () => {
    const result = { finishedAt: 1, right: [], wrong: [], unknown: [], skipped: ['L2.1'] };
    const { items } = planOf(withEntries(afterReading(['L1.1']), 'placement', { result }));
    expect(items.map(kindOf).toSorted().join()).toBe('card,card,picture,picture,picture,picture,text,text');
    const lessons = items.flatMap(({ draw, lesson }) => (draw ? [] : lesson));
    expect(new Set(lessons)).toEqual(new Set(['L1.1', 'L2.1']));
  });

  it.each(BLOCKS)('on block $id stays in it, although nothing was read', async (block) => {
    const { asked } = readRound(await begin(planOf(EMPTY_PROGRESS, noon(), 1, block.id)));
    const cards = CATALOG.lessons.flatMap(({ module, cards }) =>
      block.modules.includes(module) ? cards : [],
    );
    expect(asked.filter((key) => isInBlock(block, key) || cards.includes(key))).toHaveLength(8);
  });

  it('asks no level that the lessons read so far do not teach', () => {
    const [first] = CATALOG.pictures.filter(
      ({ family, levels }) => family === 'failover' && levels.includes(1),
    );
    const skilled = (record) => withEntries(record, 'practice', { 'skill/failover': { step: 8 } });
    const levelIn = (record) =>
      candidatesOf(planOf(skilled(record)).request).picture.find(
        ({ draw }) => draw.entry.family === 'failover',
      ).draw.level;
    expect([levelIn(EMPTY_PROGRESS), levelIn(READ)]).toEqual([1, 3]);
    expect(levelIn(afterReading([first.lesson]))).toBe(Math.max(...first.levels));
  });

  it('reaches every due card of any kind through further rounds, and ignores those that the course lacks', async () => {
    const history = withGrade(undefined, 3, noon(-40));
    const terms = CATALOG.lessons.flatMap(({ cards }) => cards.slice(0, 1));
    const keys = CATALOG.lessons.flatMap(({ questions, retired }, at) =>
      (at % 2 ? questions : retired).slice(0, 1),
    );
    let record = withEntries(EMPTY_PROGRESS, 'cards', {
      ...Object.fromEntries([...terms, 'meaning/quorum', 'term/gone'].map((id) => [id, history])),
      ...Object.fromEntries([...keys, 'M1-Q999'].map((key) => [missedCardId(key), { key, due: 1 }])),
    });
    for (let at = 0; at < 25; at++) record = await play(planOf(record, noon() + at * 300_000, at));
    expect(dueCards(record, noon()).map(([id]) => id)).toEqual(['question/M1-Q999', 'term/gone']);
    expect(readEntry(record, 'cards', 'meaning/quorum')).toMatchObject({ reps: 2, begun: noon(-40) });
  });
});

describe('playing a round', () => {
  it('brings up to three missed pictures back as their twins, which count for nothing', async () => {
    const record = await play(planOf(READ), wrong, 1);
    const { asked, round } = readRound(record);
    const pictures = asked.filter(isPictureKey);
    expect(round).toMatchObject({ pass: 2, size: 8, missed: asked });
    expect(round.queue).toEqual(pictures.slice(0, 3).map((key) => questionOf(key).twin.key));
    expect(logged(record)).toHaveLength(6);
    for (const key of pictures)
      expect(readEntry(record, 'practice', `skill/${questionOf(key).family}`).reps).toBe(1);
  });

  it('records text answers as a quiz does, and asks the missed ones first in the next round', async () => {
    const record = await play(planOf(READ), wrong);
    const keys = readRound(record).asked.filter((key) => kindOf({ key }) === 'text');
    expect([...readSection(record, 'quizAnswers').keys()]).toEqual(keys.map(idOfKey));
    const again = planOf(record, noon(1)).items.flatMap(({ key, isMissed }) => (isMissed ? key : []));
    expect(again.toSorted()).toEqual(keys.toSorted());
  });

  it('counts an answer once, even if another tab repeats it', async () => {
    const begun = await begin(planOf(READ));
    const question = questionOf(readRound(begun).asked[0]);
    const answered = withPracticeAnswer(begun, question, wrong(question), noon());
    expect(withPracticeAnswer(answered, question, right(question), noon() + 1)).toBe(answered);
  });

  it('counts for the day on which it ends, and sends nothing to an LMS', async () => {
    const begun = await begin(planOf(EMPTY_PROGRESS));
    const record = finish(begun, noon(1));
    expect([begun, record].map((one) => hasPractisedToday(one, noon()))).toEqual([false, false]);
    expect([1, 2].map((day) => hasPractisedToday(record, noon(day)))).toEqual([true, false]);
    expect(summarize(record)).toBe('{}');
  });

  it('goes on without an item that no longer exists', async () => {
    const begun = await begin(planOf(READ));
    const record = finish(withoutItem(begun, readRound(begun).asked[0], noon()), noon());
    expect(readRound(record).round).toMatchObject({ size: 7, at: 7 });
  });

  it('starts afresh from damaged entries', async () => {
    const record = withEntries(READ, 'practice', {
      round: { version: 1, round: { queue: 7 } },
      puzzle: { day: 'x' },
      finished: { atMs: -1 },
      'skill/quorum': { step: 'high', stability: -1, due: null },
      'answers/M1': { answers: [null, { id: 3 }, 'x'] },
      'answers/M7': { answers: {} },
    });
    expect([readRound(record), hasPractisedToday(record, noon())]).toEqual([undefined, false]);
    expect(logged(await play(planOf(record)))).toHaveLength(6);
  });
});

describe('today’s puzzle', () => {
  const keyAt = (atMs, lang = 'en') => {
    const draw = puzzleOf(pictureEntries(lang), atMs);
    return keyOfDraw(draw, familyCases(draw.entry.family));
  };

  it('depends on the local date alone', () => {
    const zone = process.env.TZ;
    try {
      // Europe changes its clocks on this day.
      const keys = ['Pacific/Kiritimati', 'Europe/Berlin', 'Pacific/Pago_Pago'].flatMap((name) => {
        process.env.TZ = name;
        return [
          keyAt(new Date(2027, 2, 28, 0, 0).getTime(), 'de'),
          keyAt(new Date(2027, 2, 28, 23, 59).getTime()),
        ];
      });
      expect(new Set(keys).size).toBe(1);
    } finally {
      if (zone === undefined) delete process.env.TZ;
      else process.env.TZ = zone;
    }
  });

  it('is new each day and has a short link', () => {
    const keys = Array.from({ length: 60 }, (_, day) => keyAt(noon(day)));
    expect(new Set(keys).size).toBeGreaterThan(55);
    expect(keys.filter((key) => key.includes('~output') || key.length > 400)).toEqual([]);
  });

  it('is in the day’s first round only, and is not credited to the next day', async () => {
    const begun = await begin(planOf(READ));
    expect(readRound(begun).asked).toContain(keyAt(noon()));
    expect(puzzleState(finish(begun, noon()), noon())).toBe('solved');
    expect(puzzleState(finish(begun, noon(), wrong), noon())).toBe('missed');
    expect(puzzleState(finish(begun, noon(1)), noon(1))).toBe('open');
    expect([planOf(begun).puzzle, planOf(begun, noon(1)).puzzle?.draw]).toEqual([
      undefined,
      puzzleOf(CATALOG.pictures, noon(1)),
    ]);
  });
});
