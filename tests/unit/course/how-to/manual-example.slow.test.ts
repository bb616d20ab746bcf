/** Adds the manual's example guide to a temporary tree that links to the sources, and runs the manual's commands there. */
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { guideFields } from '#site/how-to/schema.ts';
import { docExample, docExamples } from '../../support/doc-examples.ts';

const MANUAL = 'docs/authoring/first-guide.md';
const FILES = [...docExamples(MANUAL)].filter(([title]) => title.includes('/'));

function treeWithExample(): string {
  const root = mkdtempSync(join(tmpdir(), 'quorate-guide-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const path of ['package.json', 'labs/how-to', 'content/docs/how-to', 'content/docs/en/how-to'])
    cpSync(path, join(root, path), { recursive: true });
  const data = readdirSync('content').flatMap((name) => (name === 'docs' ? [] : `content/${name}`));
  for (const path of ['src', 'tools', 'tests', 'docs', 'node_modules', ...data])
    symlinkSync(resolve(path), join(root, path));
  for (const [path, text] of FILES) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

it("the manual's guide passes the manual's commands, and ends on every cluster unless the guest is locked", () => {
  const root = treeWithExample();
  const run = ['--preserve-symlinks', '--preserve-symlinks-main', 'tools/exercise/run.ts'];
  for (const line of docExample(MANUAL, 'Check the guide').trim().split('\n'))
    execFileSync(process.execPath, [...run, ...line.replace('npm run exercise -- ', '').split(' ')], {
      cwd: root,
    });
  const outcomes = JSON.parse(readFileSync(join(root, 'labs/how-to/protect-guest/outcomes.json'), 'utf8'));
  expect(outcomes).toMatchObject({ example: {}, container: {}, locked: { stoppedBy: 'locked' } });
  expect(Object.keys(outcomes).filter((id) => outcomes[id].stoppedBy)).toEqual(['locked']);
});

/** Prints what the tests of all guides would report about this one. */
const LINT = `
  import { loadGuide } from '#site/how-to/files.ts';
  import { lintGuide } from '#tools/exercise/lint-guide.ts';
  import { examplePage } from './tests/unit/content/example-pages.ts';
  import { inPage } from './tests/unit/content/dangerous-commands/places.ts';
  import { nameOf, unlisted } from './tests/unit/content/dangerous-commands/played.ts';
  const [de, en] = ['de', 'en'].map((lang) => examplePage(lang, 'how-to/protect-guest'));
  const problems = lintGuide({ de: loadGuide('protect-guest', 'de'), en: loadGuide('protect-guest') });
  console.log(JSON.stringify([...problems, ...unlisted([...inPage(en), ...inPage(de, en)]).map(nameOf)]));`;

it('it follows the rules for guides, and plays its dangerous commands', () => {
  const options = { cwd: treeWithExample(), encoding: 'utf8' };
  expect(
    JSON.parse(execFileSync(process.execPath, ['--preserve-symlinks', '--eval', LINT], options)),
  ).toEqual([]);
});

it('both of its pages have the front matter of a guide', () => {
  const pages = FILES.filter(([path]) => path.endsWith('.mdx'));
  expect(pages).toHaveLength(2);
  for (const [, text] of pages)
    expect(guideFields.parse(parse(text.split('---\n')[1])).guide).toHaveProperty('handOn');
});
