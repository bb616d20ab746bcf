import { factsOfKey } from '#course/quiz/pictures/entry.ts';
import { pictureEntries } from '#site/quizzes/pictures.ts';
import { bankCases } from './cases.ts';

/** The facts of a family's cases and examples, and of their twins. An example without a twin throws. */
export function askedCases(id, family) {
  const entries = pictureEntries('en').filter((entry) => entry.family === id);
  const examples = entries.map(({ example }) => factsOfKey(example, family));
  const cases = [...examples, ...bankCases(id).map(({ facts }) => facts)];
  return cases.flatMap((facts) => [facts, family.twin(facts, 'en').facts]);
}
