import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { localBank, retiredBank } from '#site/quizzes/bank.ts';
import { builtPictureQuestion } from '#site/quizzes/pictures.ts';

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

// Each line is a key that may be stored or linked, and its options in order, with `*` before a right one. Only add lines.
test('the key of a picture keeps its options and its answer, whichever cases the bank has', () => {
  const lines = readFileSync(new URL('./picture-keys.txt', import.meta.url), 'utf8')
    .trim()
    .split('\n');
  const now = lines.map((line) => {
    const [key] = line.split(' ');
    const options = builtPictureQuestion(key, 'en')?.options ?? [];
    return [key, ...options.map(({ id, right }) => (right ? `*${id}` : id))].join(' ');
  });
  expect(now).toEqual(lines);
});

test.each(['M5-P1~pool-eyJ', 'M5-P1~pool-eyJ2ZGV2cyI6W119', 'M5-P99~pool-eyJ9', 'M5-P1~', 'M5-P1~pool-ey%'])(
  'the damaged key %s has no question',
  (key) => expect(builtPictureQuestion(key, 'en')).toBeUndefined(),
);
