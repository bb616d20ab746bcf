/** A guide's page that was written as the manual says is played, and a spelling that it does not show is refused. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { withGuideParts } from '#site/build/guide-source.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { readPage } from '#site/how-to/read-page.ts';
import { formerKeysOf } from '#site/how-to/setup.ts';
import { withVerifyText } from '#site/how-to/verify.ts';
import { playVariant } from '#tools/exercise/matrix.ts';

const PAGE = readFileSync('tests/released/manual/guide-page.txt', 'utf8');

it.each([
  ['pair-qdevice', undefined],
  ['two-links', 'two-links'],
])('is played on %s', (variant, stoppedBy) => {
  const guide = { ...loadGuide('add-corosync-link'), ...readPage(withVerifyText(PAGE, 'en')) };
  expect(playVariant(guide, variant)).toMatchObject({ stoppedBy, problems: [] });
});

it.each(['\n', '\r\n'])('gets a frame around each step, with the line end %j', (end) => {
  const shown = withGuideParts(PAGE.replaceAll('\n', end), 'en');
  const framed = shown.match(/<GuideStep part="step:[\w-]+">\s+### \w.*?<\/GuideStep>/gs);
  expect(framed).toHaveLength(PAGE.match(/^### /gm).length);
});

it('finds a tick that was stored by position, with or without an id', () => {
  const page =
    '<Ask question="size" />\n\n<Ask title="A?" pass="Yes" />\n\n### One\n\n### Two {/* id: two */}';
  expect(formerKeysOf('own-guide', readPage(page))).toEqual({
    'check:0': 'size',
    'check:1': 'check:1',
    'step:0': 'step:0',
    'step:1': 'step:two',
  });
});

it.each([
  ['<Overview ask="size" />', '<Overview> has no `ask`'],
  ['<Stop if="x">[a](/b)</Stop>', 'a <Stop> needs `answer`'],
  ['<Stop if="x" answer="No" expect="a">[a](/b)</Stop>', 'a <Stop> needs `answer`'],
  ['### 1. Start', 'remove the number'],
])('refuses %s', (mdx, message) => {
  expect(() => readPage(`Text\n\n${mdx}`)).toThrow(`Line 3: ${message}`);
});
