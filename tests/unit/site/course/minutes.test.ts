import { expect, it } from 'vitest';
import { labMinutes } from '#course/exercise/minutes.ts';
import { readingMinutes } from '#site/course/reading-minutes.ts';
import { loadExercise } from '#site/exercises/index.ts';

const words = (count) => `${'word '.repeat(count)}\n\n`;

it('counts words, widgets, commands and checks of a lesson', () => {
  expect(readingMinutes(words(600))).toBe(4);
  expect(readingMinutes(`${words(600)}<QuorumExplorer />\n\n<KeyPoint />\n\n<Summary />`)).toBe(6);
  expect(readingMinutes(`${words(600)}${'<Check id="M1-Q6" />\n\n'.repeat(4)}`)).toBe(7);
  const session = `<Session start="pair" lines={[\n${"  'PMX1# echo a > b',\n".repeat(8)}]} />`;
  expect(readingMinutes(words(600) + session)).toBe(6);
});

it('leaves out slides and "In depth" sections', () => {
  const optional = ['InDepth', 'Slide'].map((tag) => `<${tag} title="x">\n\n${words(900)}</${tag}>\n\n`);
  expect(readingMinutes(optional.join(words(300)))).toBe(2);
});

it('estimates a lab from its steps unless it states its minutes', async () => {
  const lab = await loadExercise('LAB-02');
  expect(labMinutes(lab)).toBeGreaterThan(labMinutes({ ...lab, steps: lab.steps.slice(0, 1) }));
  expect(labMinutes({ ...lab, minutes: 33 })).toBe(33);
});
