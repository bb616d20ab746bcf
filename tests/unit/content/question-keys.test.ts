import { expect, test } from 'vitest';
import { fingerprintOf } from '../../../src/course/base/fingerprint.ts';
import { localBank, retiredBank } from '../../../src/site/quizzes/bank.ts';

/** The parts of a question that a stored position or number refers to. Explanations may change freely. */
function meaning(question) {
  if (question.type === 'numeric') return [question.value, question.unit];
  if (question.type === 'match') return question.pairs.map(({ left, right }) => [left, right]);
  return (question.items ?? question.options).map(({ text, right }) => [text, right]);
}

// A changed line means that stored answers may change their meaning: see "Keys and revisions" in docs/authoring/questions.md.
test('every key keeps its options and its answer', async () => {
  const lines = [...retiredBank('en'), ...localBank('en')].map(
    ({ variants }) => `${variants[0].id} ${fingerprintOf(variants.map(meaning))}\n`,
  );
  await expect(lines.toSorted().join('')).toMatchFileSnapshot('question-keys.txt');
});
