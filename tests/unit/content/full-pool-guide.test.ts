/** What a reader of "Free a full pool" sees at the question that decides the path. */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { viewOf } from '#course/how-to/incident.ts';
import { withValues } from '#course/how-to/incident-changes.ts';
import { probesOf } from '#course/how-to/outline.ts';
import { guideState } from '#course/how-to/state.ts';
import { decidingLines } from '#site/how-to/excerpt.ts';
import { loadGuide } from '#site/how-to/files.ts';
import { playedCommands } from '#site/how-to/play-guide.ts';

const PHONE_COLUMNS = 38;

it.each(['how-to', 'en/how-to'])(
  'the tables in %s fit a phone, and mark the large numbers under their headings',
  async (folder) => {
    const page = readFileSync(`content/docs/${folder}/free-full-pool.mdx`, 'utf8');
    const [, mark = ''] = /<Played step="usage" mark="(.+?)"/.exec(page) ?? [];
    const played = await playedCommands('free-full-pool', 'en', 'usage');
    const tables = played.flatMap(({ wholeOutput }) => decidingLines(wholeOutput, mark));
    const marked = tables.flatMap(({ lines: [heading = [], ...rows] }) =>
      rows.flatMap((pieces) => {
        expect(pieces.join('').length).toBeLessThanOrEqual(PHONE_COLUMNS);
        // ZFS aligns a number with the end of its heading.
        const above = (at: number) => heading.join('').slice(0, pieces.slice(0, at + 1).join('').length);
        return pieces.flatMap((piece, at) => (at % 2 ? `${above(at).split(' ').at(-1)} ${piece}` : []));
      }),
    );
    expect(marked).toEqual(['USEDDS 10.0G', 'USEDSNAP 40.0G', 'USEDREFRESERV 805G']);
  },
);

it('files and a reservation get their steps without a question about snapshots', () => {
  const guide = loadGuide('free-full-pool');
  const { parts, isPending } = guideState(guide, { full: 'data', space: 'no-snapshot' });
  expect(isPending).toBe(false);
  expect(probesOf(guide).filter(({ key }) => parts.get(key) === 'open')).toEqual([]);
  expect(
    [...parts].flatMap(([key, state]) => (key.startsWith('step:') && state === 'open' ? key : [])),
  ).toEqual([
    'step:find-large-files-pool',
    'step:delete-iso-images',
    'step:release-reservation',
    'step:resume-guests',
  ]);
});

it('another guest reopens the dry run, and the paused VM does not', () => {
  const guide = loadGuide('free-full-pool');
  const page = { ...guide, rules: guide.guide.names, sharedKeys: {}, mode: 'incident' as const };
  const clock = { seenAt: 0, now: 0 };
  const key = 'check:which-snapshots-would';
  const stored = withValues(page, {}, { owner: 'tank/vm-205-disk-0', guest: '205', [key]: 'pass' }, clock);
  const after = (names: Record<string, string>) =>
    viewOf(page, withValues(page, stored, names, clock), 0).values;
  expect(after({ paused: '206' })).toMatchObject({ guest: '205', paused: '206', [key]: 'pass' });
  expect(after({ guest: '206' })).not.toHaveProperty([key]);
});
