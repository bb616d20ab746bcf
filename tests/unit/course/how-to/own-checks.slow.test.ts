/** A guide's `checks.ts`. No guide has one, so the test adds one in a temporary tree that links to the sources. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadExercise } from '#site/exercises/index.ts';

const GUIDE = 'labs/how-to/unlock-guest';

const CHECKS = `import { isUp } from '../../../src/authoring.ts';
export const checks = { runs: (world) => isUp(world, 'PMX1') && '100' in world.guests.running.PMX1 };`;

const SCRIPT = `import { checkExercise } from './src/cli/exercise/check.ts';
import { loadGuide } from './src/site/how-to/files.ts';
import { playedCommands } from './src/site/how-to/play-guide.ts';
import { playVariant } from './tools/exercise/matrix.ts';
const [{ text }] = await playedCommands('unlock-guest', 'en', 'unlock');
const { problems } = playVariant(loadGuide('unlock-guest'), 'example');
console.log(JSON.stringify({ lab: await checkExercise('${GUIDE}'), page: text, matrix: problems }));`;

it("the lab, the page and the matrix use the checks in a guide's checks.ts", () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-guide-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const name of ['src', 'tools', 'content', 'node_modules'])
    symlinkSync(resolve(name), join(root, name));
  for (const path of [GUIDE, 'labs/how-to/matrix.yaml', 'labs/how-to/questions.yaml', 'package.json'])
    cpSync(path, join(root, path), { recursive: true });
  const edit = (name: string, change: (text: string) => string) =>
    writeFileSync(join(root, GUIDE, name), change(readFileSync(join(GUIDE, name), 'utf8')));
  edit('exercise.yaml', (text) => text.replace(/(?<=- id: runs\n +)guest-runs: .+/g, 'own: runs'));
  for (const lang of ['de', 'en']) edit(`${lang}.yaml`, (text) => `${text}checks:\n  runs: VM 100\n`);
  writeFileSync(join(root, GUIDE, 'checks.ts'), CHECKS);
  expect(readFileSync(join(root, GUIDE, 'exercise.yaml'), 'utf8').match(/own: runs/g)).toHaveLength(2);

  const flags = ['--preserve-symlinks', '--input-type=module', '--eval', SCRIPT];
  const output = execFileSync(process.execPath, flags, { cwd: root, encoding: 'utf8' });
  expect(JSON.parse(output)).toEqual({ lab: [], page: 'qm unlock 100', matrix: [] });
});

it("the Start of a guide's lab holds the lines of its setup, as released runs do", async () => {
  expect((await loadExercise('unlock-guest')).start?.setup).toContain('PMX1# qm shutdown 100');
});
