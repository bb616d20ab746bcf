/** 1.0.0 stored a guide's checks and ticks by position. No such position may come to mean another check or step. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { pageFile } from '../../../src/site/how-to/files.ts';
import { storedKeysOf, titlesOf } from '../../../src/site/how-to/stored-keys.ts';
import { releasedEntries } from '../../released/samples.ts';

const FILE = 'labs/how-to/positions.yaml';
const KINDS = ['check', 'step'] as const;
const { guides, verify } = parse(readFileSync(FILE, 'utf8'));
const readPage = (id: string, lang: 'de' | 'en' = 'en') => readFileSync(pageFile(id, lang), 'utf8');

describe.each(releasedEntries<ReturnType<typeof titlesOf>>('guide-positions'))('%s', (id, released) => {
  const titles = titlesOf(readPage(id), 'en');

  test.each(KINDS)('keeps the meaning of each stored %s', (kind) => {
    const keys = storedKeysOf(id)?.[kind] ?? [];
    const listed = kind === 'check' ? [...guides[id].check, ...verify] : guides[id].step;
    const problems = released[kind].flatMap((title, position) => {
      const key = `${kind}:${position}`;
      const now = titles[kind][keys.indexOf(key)];
      if (now === undefined && listed[position] !== null)
        return `'${listed[position]}' is not on the page. In ${FILE}, give its line the new title, or \`~\` if it is gone.`;
      const isReworded = now !== undefined && now !== title;
      if (isReworded && (released[kind].includes(now) || titles[kind].includes(title)))
        return `${key} meant '${title}', and would now mean '${now}'. Restore the order of the lines in ${FILE}.`;
      return [];
    });
    expect(problems).toEqual([]);
    const repeated = titles[kind].filter((title, index) => titles[kind].indexOf(title) !== index);
    expect(repeated, 'These would share one answer or tick. Give each its own title.').toEqual([]);
  });

  test('has its checks and steps in the same places in both languages', () => {
    const german = titlesOf(readPage(id, 'de'), 'de');
    const questionsOf = (checks: readonly string[]) =>
      checks.map((one) => (/^[a-z-]+$/.test(one) ? one : ''));
    expect(questionsOf(german.check)).toEqual(questionsOf(titles.check));
    expect(german.step).toHaveLength(titles.step.length);
  });
});

describe('a page that has changed since 1.0.0', () => {
  const pageWith = (checks: readonly string[], steps: readonly string[]) =>
    [
      '## Symptom',
      '## Checks',
      ...checks,
      '## Steps',
      ...steps.map((title) => `### ${title}\n\nText.`),
      '## Verify',
      '<Verify />',
      '## What not to do',
    ].join('\n\n');
  const { check, step } = guides['add-corosync-link'];
  const ask = (title: string) => `<Ask title="${title}" pass="Yes" />`;

  test('stores an added step by its title, and a moved one by its old position', () => {
    const page = pageWith([], ['Save `corosync.conf`', step[3], step[0]]);
    expect(storedKeysOf('add-corosync-link', page)?.step).toEqual([
      'step:Save corosync.conf',
      'step:3',
      'step:0',
    ]);
  });

  test('lets no added or removed check move the others, nor those of the final check', () => {
    const page = pageWith(['<Ask question="qdevice" />', ask('Is it new?'), ask(check[1])], []);
    expect(storedKeysOf('add-corosync-link', page)?.check.slice(0, 4)).toEqual([
      'check:qdevice',
      'check:Is it new?',
      'check:1',
      'check:4',
    ]);
  });

  test('leaves an author’s own guide to the page’s order', () => {
    expect(storedKeysOf('own-guide', pageWith([], ['Begin']))).toBeUndefined();
  });
});
