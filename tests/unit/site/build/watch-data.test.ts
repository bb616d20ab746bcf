import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { watchData } from '#site/build/watch-data.ts';

const BANK = 'src/site/quizzes/bank.ts';
const LESSON = 'content/docs/en/clustering/quorum.mdx';
const LOADED = [
  BANK,
  LESSON,
  'src/site/exercises/catalog.ts',
  'src/site/course/course-map.ts',
  'src/site/quizzes/fact-cards.ts',
];

function updatedBy(file: string) {
  const fileToModulesMap = new Map(LOADED.filter(existsSync).map((path) => [resolve(path), new Set([path])]));
  const environment = { config: { root: process.cwd() }, moduleGraph: { fileToModulesMap } };
  return watchData().hotUpdate.call({ environment }, { file: resolve(file), modules: [] });
}

it.each([
  ['content/quizzes/clustering.yaml', [BANK]],
  ['content/quizzes/retired/clustering.yaml', [BANK]],
  ['content/cards.yaml', ['src/site/quizzes/fact-cards.ts']],
  ['content/glossary.yaml', [LESSON]],
  ['content/course.yaml', [LESSON, 'src/site/course/course-map.ts']],
  ['labs/drills/new-ticket/en.yaml', ['src/site/exercises/catalog.ts']],
  ['README.md', undefined],
])('an edit of %s updates the modules that read it', (file, readers) => {
  expect(updatedBy(file)).toEqual(readers);
});
