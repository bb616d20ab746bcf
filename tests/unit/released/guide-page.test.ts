/** Guides' pages as they were written for 1.1.0 and 1.0.0, and for 0.6.0: with menus at the top, "Otherwise, stop" and numbered steps. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { withGuideParts } from '../../../src/site/build/guide-source.ts';
import { loadGuide } from '../../../src/site/how-to/files.ts';
import { readPage } from '../../../src/site/how-to/read-page.ts';
import { formerKeysOf } from '../../../src/site/how-to/setup.ts';
import { withVerifyText } from '../../../src/site/how-to/verify.ts';
import { playMistakes, playVariant } from '../../../tools/exercise/matrix.ts';
import { releasedEntries } from '../../released/samples.ts';

const PAGE = readFileSync('tests/released/guide-page-74f48532.txt', 'utf8');

it.each([
  ['pair-qdevice', undefined],
  ['has-quorum', '!blocked'],
])('is still played on %s', { timeout: 60_000 }, (variant, stoppedBy) => {
  const guide = { ...loadGuide('start-without-quorum'), ...readPage(PAGE) };
  const result = playVariant(guide, variant);
  expect(result).toMatchObject({ stoppedBy, answers: { qdevice: 'yes' }, problems: [] });
  expect(playMistakes(guide, variant, result)).toEqual([]);
});

it.each([PAGE, PAGE.replaceAll('\n', '\r\n')])('asks in place, and its steps keep their numbers', (page) => {
  const shown = withGuideParts(page, 'en');
  expect(shown).toMatch(/## Checks\s+<Ask part="qdevice" question="qdevice" \/>/);
  expect(
    [...shown.matchAll(/<GuideStep part="step:\d" number="(\d)">.*?<\/GuideStep>/gs)].map(
      ([, number]) => number,
    ),
  ).toEqual([...'12345']);
  expect(shown.match(/(?<=<Stop part="part:\d+" check=")[^"]+/g)).toEqual(['check:1', 'check:2', 'check:3']);
});

describe.each([
  ['1.0.0', '2d456361'],
  ['1.1.0', 'a7c87a51'],
])('the page of %s', (_, commit) => {
  const page = readFileSync(`tests/released/guide-page-${commit}.txt`, 'utf8');

  it.each([
    ['pair-qdevice', undefined],
    ['two-links', 'two-links'],
  ])('is still played on %s', (variant, stoppedBy) => {
    const guide = { ...loadGuide('add-corosync-link'), ...readPage(withVerifyText(page, 'en')) };
    expect(playVariant(guide, variant)).toMatchObject({ stoppedBy, problems: [] });
  });
});

it('the page of 1.0.0 keeps its steps, and its checks before the final ones', () => {
  const page = readFileSync('tests/released/guide-page-2d456361.txt', 'utf8');
  const released = Object.fromEntries(releasedEntries('guide-positions'))['add-corosync-link'];
  const former = formerKeysOf('own-guide', readPage(withVerifyText(page, 'en')));
  for (const position of released.step.keys()) expect(former[`step:${position}`]).toBe(`step:${position}`);
  expect([0, 2, 3, 4].map((position) => former[`check:${position}`])).toEqual([
    'check:0',
    'check:2',
    'release',
    'check:verify-votes',
  ]);
});
