/** German texts name the controls of the web interface as its German version does. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { filesAndExamples } from '../support/doc-examples.ts';

const read = (path: string): string => readFileSync(path, 'utf8');
const files = filesAndExamples('{content,labs}/**/*.{mdx,json,yaml}');

const labels = files
  .filter(({ path }) => /proxmox-ve.*\.en\.json$/.test(path))
  .flatMap(({ path, text }) => {
    const german: Record<string, string> = JSON.parse(read(path.replace('.en.', '.de.')));
    return Object.entries<string>(JSON.parse(text)).map(([key, en]) => ({ en, de: german[key] }));
  });

/** Code, titles of sources, a guide’s messages, and names that only look like a label. "Node" is also the course's German term. */
const NO_LABEL =
  /`[^`]*`|\[[^\]]*\]\(http|- title: .*|^ {4}- text: .*|Virtual Machine (Manager|100)|Betreff „[^“]*|\*Restore\* und|\bNodes?\b|^Pause$/g;

/** A single word counts as a label in quotes, in emphasis, in `<Ui>` or in a menu path. */
const patterns = labels
  .filter(({ en }) => /^[A-Z][\w -]+$/.test(en) && !labels.some(({ de }) => de === en))
  .map(({ en, de }) => ({
    en,
    de,
    pattern: new RegExp(en.includes(' ') ? `\\b${en}\\b` : `[„*>]${en}[“*<]|→ ${en}\\b|\\b${en} →|^${en}$`),
  }));

/** Finds English labels in a line. One is allowed if the line also has the German label. */
function englishLabels(line: string): string[] {
  const prose = line.replace(NO_LABEL, '…');
  return patterns
    .filter(({ en, de, pattern }) => prose.includes(en) && pattern.test(prose) && !line.includes(de))
    .map(({ en, de }) => `${en} is ${de}`);
}

function germanIn(value: unknown, isGerman: boolean): string[] {
  if (typeof value === 'string') return isGerman ? [value] : [];
  return Object.entries(value ?? {}).flatMap(([key, part]) => germanIn(part, isGerman || key === 'de'));
}

function germanLines(path: string, text: string): string[] {
  if (/[/.]en[/.]|\/retired\/|proxmox-ve.*json/.test(path)) return [];
  if (path.endsWith('.mdx')) return text.split('\n');
  if (/\bde\.json$/.test(path)) return germanIn(JSON.parse(text), true);
  return path.endsWith('.yaml') ? germanIn(parse(text), /\bde\.yaml$/.test(path)) : [];
}

it('recognises an English label', () => {
  expect(englishLabels('Folder View')).toEqual(['Folder View is Ordner-Ansicht']);
  expect(englishLabels('<Ui>Migrate</Ui>')).toEqual(['Migrate is Migration']);
  expect(englishLabels('unter Datacenter → HA')).toContain('Datacenter is Rechenzentrum');
});

it('finds no English label in German lessons, questions, exercises and widgets', () => {
  const found = files.flatMap(({ path, text }) =>
    germanLines(path, text)
      .flatMap(englishLabels)
      .map((label) => `${path}: ${label}`),
  );
  expect(found).toEqual([]);
});
