import { describe, expect, it } from 'vitest';
import { DONT_KNOW, drawPlacement, isGuessed } from '../../../../src/course/advice/placement.ts';
import { idOfKey } from '../../../../src/course/quiz/key.ts';
import { shownOrder, shuffled } from '../../../../src/course/quiz/shuffle.ts';
import { completion } from '../../../../src/course/record/standing.ts';
import { summarize } from '../../../../src/course/record/summary.ts';
import { textSeed } from '../../../../src/simulator/kernel/random.ts';
import { LESSONS, TOPICS } from '../../../../src/site/course-map.ts';
import { localBank } from '../../../../src/site/quizzes/bank.ts';
import { placementTopics } from '../../../../src/site/quizzes/placement.ts';
import { bank, knowing, placedIn, questions, recordOf, takePlacement, topicOf } from './learners.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, seed) => seed);
const choose = (option: number) => ({ kind: 'choice', chosen: [option] });
const lessonsOf = (id: string) => TOPICS.find((topic) => topic.id === id).lessons;

describe('the questions', () => {
  it('are at least three per topic, from several lessons, and take about six minutes to read', () => {
    for (const seed of seeds(50)) {
      const asked = drawPlacement(bank, placementTopics(TOPICS, bank), seed).map((key) => questions.get(key));
      for (const { lessons } of TOPICS) {
        const own = asked.filter(({ lesson }) => lessons.includes(lesson));
        expect(own.length).toBeGreaterThanOrEqual(3);
        expect(new Set(own.map(({ lesson }) => lesson)).size).toBeGreaterThanOrEqual(2);
      }
      const texts = asked.flatMap(({ question, options }) => [question, ...options.map(({ text }) => text)]);
      expect(texts.join(' ').split(' ').length).toBeLessThanOrEqual(1350);
    }
  });

  it('are all new in a second test', () => {
    const first = drawPlacement(bank, TOPICS, 1);
    const second = drawPlacement(bank, TOPICS, 2, first).map(idOfKey);
    expect(first.filter((key) => second.includes(idOfKey(key)))).toEqual([]);
  });

  it.each([
    ['M99-Q1', 'M99-Q1 is not in content/quizzes/'],
    ['M1-Q3', 'M1-Q3 must be of type single'],
    ['M7-Q2', 'M7-Q2 belongs to L7.3'],
    ['M1-Q1', 'expected at least 3 questions'],
  ])('cannot be only %s', (id, problem) => {
    expect(() => placementTopics([{ ...TOPICS[0], placement: [id] }], bank)).toThrow(problem);
  });
});

describe('the result', () => {
  it('skips the lessons of known topics, and no others', () => {
    expect(placedIn('quorum', 'ceph').skipped).toEqual([...lessonsOf('quorum'), ...lessonsOf('ceph')]);
    expect(placedIn()).toMatchObject({ skipped: [], wrong: [], right: [] });
  });

  it('allows one miss only in a topic of five questions, and keeps its lesson', () => {
    const missed = new Map();
    const { skipped } = takePlacement((question) => {
      if (missed.has(topicOf(question.lesson))) return knowing(question);
      missed.set(topicOf(question.lesson), question.lesson);
      return DONT_KNOW;
    });
    expect(skipped).toEqual(lessonsOf('availability').filter((id) => id !== missed.get('availability')));
  });

  it('does not hold a few slips against an expert', () => {
    let count = 0;
    const result = takePlacement((question) =>
      count++ < 6 ? choose(question.options.findIndex(({ right }) => !right)) : knowing(question),
    );
    expect(isGuessed(result)).toBe(false);
    expect(result.skipped).toEqual(expect.arrayContaining(lessonsOf('ha')));
  });

  it('changes nothing that an LMS is told', () => {
    const record = recordOf([['placement', 'result', takePlacement(knowing)]]);
    expect(
      completion(
        record,
        LESSONS.map(({ id }) => id),
      ),
    ).toBe(0);
    expect(summarize(record)).toBe('{}');
  });
});

describe.each(['de', 'en'] as const)('blind guessing (%s)', (lang) => {
  const local = new Map(localBank(lang).flatMap(({ variants }) => variants.map((one) => [one.id, one])));
  const byLength = ({ id }) => {
    const { options } = local.get(id);
    return options.map((_, at) => at).toSorted((a, b) => options[a].text.length - options[b].text.length);
  };
  const atRandom = ({ id }, seed) => shuffled(4, textSeed(`guess ${id} ${seed}`))[0];
  const rateOf = (answer) =>
    seeds(1000).filter((seed) => takePlacement((question) => answer(question, seed), seed).skipped.length > 0)
      .length / 1000;

  it.each([
    ['at random', atRandom],
    ['the first option', (question, seed) => shownOrder(question, seed)[0]],
    ['the longest option', (question) => byLength(question).at(-1)],
    ['the shortest option', (question) => byLength(question)[0]],
  ])('%s skips anything in at most 1 of 100 tests', (_, pick) => {
    expect(rateOf((question, seed) => choose(pick(question, seed)))).toBeLessThanOrEqual(0.01);
  });

  it.each(['ha', 'availability'])('in %s alone skips it in about 1 of 64 tests', (topic) => {
    const answer = (question, seed) =>
      topicOf(question.lesson) === topic ? choose(atRandom(question, seed)) : DONT_KNOW;
    expect(rateOf(answer)).toBeLessThanOrEqual(0.03);
  });
});
