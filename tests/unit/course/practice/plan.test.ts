import { describe, expect, it } from 'vitest';
import { withGrade } from '#course/cards/schedule.ts';
import { BLOCKS } from '#course/exam/blueprint.ts';
import { answerableDraws, candidatesOf } from '#course/practice/candidates.ts';
import { planRound, roundOf } from '#course/practice/plan.ts';
import { withRound } from '#course/practice/practice-round.ts';
import { keyOfDraw, puzzleOf, puzzleState, withPuzzleResult } from '#course/practice/puzzle.ts';
import { withSkillResult } from '#course/practice/skills.ts';
import { ALL_READ, CATALOG, HOUR_MS, noon, picture, recordWith, requestOf } from './small-course.ts';

const READ = recordWith(...ALL_READ);
const DAYS = [0, 1, 2, 3, 4];
const SEEDS = [1, 2, 3, 4, 5, 6];
const FACTS = [1, 2, 3, 4].map((number) => ({ number }));
const CASES = { 1: FACTS, 2: FACTS, 3: FACTS };

const planOf = (record, more = {}) => planRound(requestOf(record, more));
const keysOf = (items) => items.map(({ key }) => key);
const kindOf = ({ key, draw }) => (draw ? 'picture' : key.includes('/') ? 'card' : 'text');
const candidates = (record, more = {}) => candidatesOf(requestOf(record, more));
const logOf = (...answers) => [
  'practice',
  'answers/M1',
  { answers: answers.map(([id, day, isRight]) => ({ id, atMs: noon(day), isRight })) },
];

describe('the daily puzzle', () => {
  it('is in the first round of a day, and in no later one', async () => {
    const plan = planOf(READ);
    expect(plan.puzzle.draw).toEqual(puzzleOf(CATALOG.pictures, noon()));
    const practice = await roundOf(plan, async () => CASES);
    expect(practice.puzzle).toBe(keyOfDraw(plan.puzzle.draw, CASES));
    expect(practice.asked).toContain(practice.puzzle);
    const begun = withRound(READ, practice, noon());
    expect(planOf(begun, { nowMs: noon() + HOUR_MS }).puzzle).toBeUndefined();
    expect(planOf(begun, { nowMs: noon(1) }).puzzle).toBeDefined();
  });

  it.each([true, false])('is left out once it has been answered (correct: %s)', (isRight) => {
    expect(planOf(withPuzzleResult(READ, isRight, noon())).puzzle).toBeUndefined();
  });

  it('is left out of a round on one block', () => {
    const puzzles = DAYS.map((day) => planOf(READ, { nowMs: noon(day), block: BLOCKS[0] }).puzzle);
    expect(puzzles.filter(Boolean)).toEqual([]);
  });

  it.each([
    ['lesson', picture('M2-P2', 'availability', 'L2.1')],
    ['level', picture('M1-P1', 'quorum', 'L1.1', [2])],
  ])('is left out until the learner has read about its %s', (_, entry) => {
    const catalog = { ...CATALOG, pictures: [entry] };
    expect(planOf(recordWith(), { catalog }).puzzle).toBeUndefined();
    expect(planOf(READ, { catalog }).puzzle.key).toBe(entry.id);
  });

  it('stays at a level that the introductory tour teaches', () => {
    const catalog = { ...CATALOG, pictures: [picture('M1-P1', 'quorum', 'L1.1', [1, 2])] };
    const levels = [0, 1].map(
      (day) => planOf(recordWith(), { catalog, nowMs: noon(day) }).puzzle?.draw.level,
    );
    expect(levels.toSorted()).toEqual([1, undefined]);
  });

  it.each(DAYS)('is the only question of its type on day %i', (day) => {
    const { items, puzzle } = planOf(READ, { nowMs: noon(day) });
    expect(items.filter(({ draw }) => draw?.entry.family === puzzle.draw.entry.family)).toEqual([puzzle]);
  });

  it('takes turns among the types, without level 3 and without questions on output', () => {
    const entries = [...CATALOG.pictures, picture('M4-P2', 'output', 'L4.1')];
    const draws = Array.from({ length: 15 }, (_, day) => puzzleOf(entries, noon(day)));
    expect(new Set(draws.slice(0, 5).map(({ entry }) => entry))).toEqual(new Set(CATALOG.pictures));
    expect(new Set(draws.map(({ level }) => level))).toEqual(new Set([1, 2]));
    expect(puzzleOf(entries, noon() - 12 * HOUR_MS)).toEqual(puzzleOf(entries, noon() + 11 * HOUR_MS));
  });

  it('keeps the first answer of a day, and is open again on the next', () => {
    const missed = withPuzzleResult(withPuzzleResult(READ, false, noon()), true, noon());
    expect([0, 1].map((day) => puzzleState(missed, noon(day)))).toEqual(['missed', 'open']);
    expect(puzzleState(withPuzzleResult(missed, true, noon(1)), noon(1))).toBe('solved');
  });
});

describe('a round', () => {
  it.each(SEEDS)('mixes its kinds, and asks no two questions in a row on one lesson (seed %i)', (seed) => {
    const { items } = planOf(READ, { seed });
    expect(items.map(kindOf).toSorted().join()).toBe('card,card,picture,picture,picture,picture,text,text');
    expect(new Set(keysOf(items)).size).toBe(8);
    const repeats = items.filter(
      (item, at) => kindOf(item) !== 'card' && item.lesson === items[at - 1]?.lesson,
    );
    expect(repeats).toEqual([]);
  });

  it('repeats pictures evenly, with new cases, when there is nothing else to ask', async () => {
    const plan = planOf(recordWith());
    const tour = ['M1-P1', 'M1-P2', 'M2-P1', 'M4-P1'];
    expect(keysOf(plan.items).toSorted()).toEqual([...tour, ...tour].toSorted());
    expect((await roundOf(plan, async () => CASES)).asked).toHaveLength(8);
  });

  it('asks a missed question once, although it is both a question and a card', () => {
    const record = recordWith(...ALL_READ, ['cards', 'question/M4-Q1', { key: 'M4-Q1', due: 1 }]);
    expect(keysOf(planOf(record).items).filter((key) => key.startsWith('M4-Q1'))).toEqual(['M4-Q1']);
  });

  it('remembers its block, its start and the readiness before it', async () => {
    expect(await roundOf(planOf(READ, { block: BLOCKS[1] }), async () => CASES)).toMatchObject({
      block: 'B',
      startedAt: noon(),
      before: BLOCKS.map(() => 'unknown'),
      twins: [],
    });
  });
});

describe('the candidates for a round', () => {
  it('come from the lessons that were read or skipped', () => {
    const result = { finishedAt: 1, right: [], wrong: [], unknown: [], skipped: ['L4.1'] };
    const { card, text } = candidates(recordWith(ALL_READ[0], ['placement', 'result', result]));
    expect(keysOf(card)).toEqual(['term/quorum', 'term/vdev']);
    expect(keysOf(text).toSorted()).toEqual(['M1-Q1@2', 'M1-Q2', 'M4-Q1@2', 'M4-Q2']);
  });

  it('come from the chosen block alone, whether or not it was read', () => {
    const record = recordWith(['cards', 'question/M4-Q2', { key: 'M4-Q2', due: 1 }]);
    const all = Object.values(candidates(record, { block: BLOCKS[1] })).flat();
    expect(keysOf(all).toSorted()).toEqual(['M2-P1', 'M2-P2', 'M2-Q1@2', 'M2-Q2', 'term/rto']);
  });

  it('include the introductory tour until four types of picture have been taught', () => {
    const idsAfter = (...read) =>
      [...new Set(answerableDraws(requestOf(recordWith(...read))).map(({ entry }) => entry.id))].toSorted();
    expect(idsAfter(ALL_READ[0], ALL_READ[2])).toEqual(['M1-P1', 'M1-P2', 'M2-P1', 'M4-P1']);
    expect(idsAfter(ALL_READ[0], ALL_READ[1])).toEqual(['M1-P1', 'M1-P2', 'M2-P1', 'M2-P2']);
  });

  it('follow the order of the tour for a newcomer', () => {
    expect(keysOf(candidates(recordWith()).picture)).toEqual(['M1-P2', 'M1-P1', 'M2-P1', 'M4-P1']);
  });

  it.each([
    [0, [1, 2, 3], 1],
    [3, [1, 2, 3], 2],
    [8, [1, 2], 2],
    [3, [1, 3], 1],
  ])('at step %i of a skill, of the levels %j, have level %i', (step, levels, expected) => {
    const catalog = { ...CATALOG, pictures: [picture('M1-P1', 'quorum', 'L1.1', levels)] };
    const record = recordWith(...ALL_READ, ['practice', 'skill/quorum', { step }]);
    for (const seed of SEEDS)
      expect(candidates(record, { catalog, seed }).picture[0].draw.level).toBe(expected);
  });

  it.each(SEEDS)('begin with a skill that is weak or due (seed %i)', (seed) => {
    const catalog = { ...CATALOG, pictures: CATALOG.pictures.slice(0, 2) };
    const first = (record) => candidates(record, { catalog, seed }).picture[0].key;
    const answers = [-1, -2, -3].flatMap((day) => [
      ['M1-P1', day, true],
      ['M1-P2', day, false],
    ]);
    expect(first(recordWith(...ALL_READ, logOf(...answers)))).toBe('M1-P2');
    expect(first(withSkillResult(READ, 'failover', true, noon()))).toBe('M1-P1');
  });

  it.each(SEEDS)('end with a question that was asked today (seed %i)', (seed) => {
    const record = recordWith(ALL_READ[0], logOf(['M1-Q2', 0, true]));
    expect(keysOf(candidates(record, { seed }).text)).toEqual(['M1-Q1@2', 'M1-Q2']);
  });

  it('list due cards, then missed questions, then new cards, and none that is resting or gone', () => {
    const old = withGrade(undefined, 3, noon(-40));
    const record = recordWith(
      ...ALL_READ,
      ['cards', 'question/M1-Q1', { key: 'M1-Q1', due: 1 }],
      ['cards', 'meaning/rto', old],
      ['cards', 'term/gone', old],
      ['cards', 'term/vdev', withGrade(undefined, 4, noon())],
    );
    const { card, text } = candidates(record);
    expect(keysOf(card)).toEqual(['meaning/rto', 'M1-Q1', 'term/quorum', 'term/rto']);
    expect(text[0]).toEqual({ key: 'M1-Q1', lesson: 'L1.1', isMissed: true });
  });
});
