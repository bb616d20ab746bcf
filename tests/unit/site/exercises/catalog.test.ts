import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog } from '#site/exercises/catalog.ts';

it.each(['labs/own/lab.ts', 'labs/drills/own.ts'])('refuses %s instead of leaving it out', (file) => {
  const [project, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), 'quorate-catalog-'))];
  onTestFinished(() => {
    process.chdir(project);
    rmSync(folder, { recursive: true });
  });
  process.chdir(folder);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, '');
  expect(readCatalog).toThrow(`${join(file)}: write this exercise as a folder with exercise.yaml.`);
});
