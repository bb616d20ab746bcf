import { expect, it } from 'vitest';
import { localSeconds } from '#my-cluster/parse/local-time.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { timeText } from '#my-cluster/sentences/time-text.ts';
import { importOrThrow } from './support.ts';

const [HOUR, DAY] = [3600, 86_400];

it.each([
  [61, '1 min 1 s'],
  [3 * HOUR - 60, '2 h 59 min'],
  [2 * DAY, '2 days'],
  [5 * DAY + 7, '5 days'],
  [5 * DAY + 13 * HOUR, '5 days 13 h'],
  [6 * DAY - 7, '6 days'],
])('writes %i s as %s', (seconds, expected) => {
  expect(timeText(myClusterTexts('en'), seconds).replace(/\s/g, ' ')).toBe(expected);
});

it.each([
  'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec',
  'Jan Feb Mär Apr Mai Jun Jul Aug Sep Okt Nov Dez',
  'Jän Februar Mrz April Mai Juni Juli August Sept. Oktober November Dezember',
])('knows the months %s', (names) => {
  const read = names.split(' ').map((month) => localSeconds(`Fr 6. ${month} 21:04:05 CET 2026`));
  expect(read).toEqual(read.map((_, month) => Date.UTC(2026, month, 6, 21, 4, 5) / 1000));
});

it.each([
  'Fri Mar  6 21:04:05 CET 2026',
  'Fri 06 Mar 2026 09:04:05 PM CET',
  'Fr 6. Mär 21:04:05 CET 2026',
  'Fr 06 Mär 2026 21:04:05 CET',
  'Fr Mär  6 21:04:05 CET 2026',
  'Fr, 6. März 2026, 21:04:05 CET',
  'Fr 6. MÃ¤r 21:04:05 CET 2026',
])('reads the output %j of date', (line) => {
  const { inventory, paste } = importOrThrow(
    `root@ash:~# pveversion\npve-manager/9.0.3/0\nroot@ash:~# date\n${line}`,
  );
  expect([inventory.date, inventory.flaws]).toEqual(['2026-03-06', undefined]);
  expect(paste.clocks.map(({ seconds }) => seconds)).toEqual([Date.UTC(2026, 2, 6, 21, 4, 5) / 1000]);
});
