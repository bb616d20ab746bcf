/** 1.0.0 stored a guide's checks and ticks by position. Each position must lead to today's id, or be given up by name. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { itemsOf } from '#course/how-to/outline.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { setupOfGuide } from '#site/how-to/setup.ts';
import { releasedEntries } from '../../released/samples.ts';

const FILE = 'labs/how-to/former-keys.yaml';
const listed = parse(readFileSync(FILE, 'utf8'));
const isQuestion = (title: string) => /^[a-z-]+$/.test(title);

test.each(releasedEntries<Record<'check' | 'step', string[]>>('guide-positions'))('%s', (id, released) => {
  const setup = setupOfGuide(id, loadGuide(id), 'en');
  const keys = itemsOf(setup).map(({ key }) => key);
  const lost = Object.values(setup.formerKeys).filter((key) => key.includes(':') && !keys.includes(key));
  expect(lost, `These are not on the page. In ${FILE}, give their new ids, or \`~\`.`).toEqual([]);
  for (const kind of ['check', 'step'] as const) {
    const unlisted = released[kind].filter((title, at) => !isQuestion(title) && !(at in listed[id][kind]));
    expect(unlisted).toEqual([]);
  }
  expect(
    keys.filter((key) => /:\d+$/.test(key)),
    'These need an id.',
  ).toEqual([]);
});
