import { expect, it } from 'vitest';
import { weakestTopic } from '#course/quiz/weakest-topic.ts';

const ASKED = [
  { id: 'a1', lesson: 'A' },
  { id: 'a2', lesson: 'A' },
  { id: 'b1', lesson: 'B' },
  { id: 'p1', lesson: 'A', family: 'pool' },
  { id: 'p2', lesson: 'C', family: 'pool' },
];

it.each([
  ['none if nothing was missed', [], undefined],
  ['the lesson with the most misses', ['b1', 'a1', 'a2'], 'a1'],
  ['in a tie, the one with fewer correct answers', ['a1', 'b1'], 'b1'],
  ['a family of pictures, across its lessons', ['a1', 'b1', 'p1', 'p2'], 'p1'],
  ['by a question that was missed', ['a2'], 'a2'],
])('names %s', (_, missed, id) => {
  expect(weakestTopic(ASKED, missed)?.id).toBe(id);
});
