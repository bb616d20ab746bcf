import { describe, expect, it } from 'vitest';
import { press } from '../../../../support/dom.ts';
import { listText, MIRROR, statusText, TWO_MIRRORS_LIST } from '../../../../support/pool-outputs.ts';
import { enterText, open, paste } from './pasting.tsx';
import { commands, preparePage, screen, textsOf } from './tool-page.ts';

preparePage();

const advice = () => textsOf('.pool-paste [role=status]').join();
const hasGuide = () => screen().queryByRole('link', { name: 'Replace a data disk' }) !== null;
const canUse = () => screen().queryByRole('button', { name: 'Use this pool' }) !== null;

/** The status of a mirror with more rows below it. */
const withRows = (rows: readonly string[], state = 'ONLINE') =>
  statusText(MIRROR)
    .replace('\nerrors:', `${rows.map((row) => `\t${row}\n`).join('')}\nerrors:`)
    .replace('state: ONLINE', `state: ${state}`)
    .replace('vm  ONLINE', `vm  ${state}`);
const degradedMirror = (role: string) => [
  role,
  '  mirror-1 DEGRADED 0 0 0',
  '    sdx FAULTED 9 0 0',
  '    sdy ONLINE 0 0 0',
];

describe('a faulty device beside healthy data disks', () => {
  it.each([
    [['cache', '  sdx UNAVAIL 0 0 0 cannot open'], 'ONLINE', /cache device sdx .* no data at risk/, false],
    [['cache', '  sdx ONLINE 0 0 7', '  sdy REMOVED 0 0 0'], 'ONLINE', /cache devices sdx and sdy/, false],
    [
      ['spares', '  sdx FAULTED corrupted data', '  sdy AVAIL'],
      'ONLINE',
      /spare sdx .* cannot step in/,
      false,
    ],
    [['logs', '  sdx FAULTED 0 9 0'], 'DEGRADED', /log device sdx .* last synchronous writes/, false],
    [degradedMirror('logs'), 'DEGRADED', /log device sdx .* keeps the log working/, false],
    [degradedMirror('special'), 'DEGRADED', /sdx .* special vdev.* whole pool is lost/, true],
    [degradedMirror('dedup'), 'DEGRADED', /sdx .* dedup vdev.* whole pool is lost/, true],
  ])('gets the advice for its role: %j', async (rows, state, expected, needsGuide) => {
    await enterText(withRows(rows, state));
    expect(advice()).toMatch(/^The data disks of “vm” are healthy/);
    expect(advice()).toMatch(expected);
    expect([hasGuide(), canUse()]).toEqual([needsGuide, false]);
  });

  const CACHE = withRows(['cache', '  sdx UNAVAIL 0 0 0']);

  it('is named in a status without its last line, which does not show that the data is healthy', async () => {
    await enterText(withRows(['cache', '  sdx ONLINE 0 5 0']).replace(/errors:.*/, ''));
    expect(advice()).toMatch(/^Do not expand “vm” now.*cache device sdx/);
  });

  it.each([
    ['a failed data disk', CACHE.replace('sdb  ONLINE', 'sdb  FAULTED')],
    ['checksum errors', CACHE.replace('sdb  ONLINE  0  0  0', 'sdb  ONLINE  0  0  4')],
    ['damaged data', CACHE.replace('No known data errors', '3 data errors')],
    ['a state that it does not explain', withRows(['cache', '  sdx UNAVAIL 0 0 0'], 'DEGRADED')],
    ['a missing header', CACHE.replace(/\tNAME.*\n/, '')],
  ])('does not hide %s', async (_, text) => {
    await enterText(text);
    expect(advice()).toMatch(/^Do not expand “vm” now/);
  });
});

describe('a note on the block size', () => {
  const NOTED = 'ONLINE 0 0 0 block size: 512B configured, 4096B native';

  it.each([
    [['cache', `  sdx ${NOTED}`], /cache device sdx .* -o ashift=12 and the keyword cache/],
    [['logs', `  sdx ${NOTED}`], /log device sdx .* the keyword log\./],
    [
      ['logs', '  mirror-1 ONLINE 0 0 0', `    sdx ${NOTED}`, `    sdy ${NOTED}`],
      /sdx and sdy .* log mirror/,
    ],
  ])('says nothing about the data vdevs: %j', async (rows, expected) => {
    await enterText(withRows(rows));
    expect(advice()).toMatch(expected);
    expect(advice()).not.toMatch(/Only a new pool/);
    await paste(withRows(rows));
    press(/^Add a second mirror/);
    expect(commands()).toBe('zpool add vm mirror NEW1 NEW2');
  });

  it('names a special vdev', async () => {
    await enterText(withRows(['special', `  sdx ${NOTED}`]));
    expect(advice()).toContain('(ashift 9) for the special vdev');
  });
});

it.each([
  ['its header', /\tNAME.*\n/],
  ['the pool’s row', /\tvm .*\n/],
  ['both', /\tNAME.*\n.*\n/],
  ['the row of its vdev', /.*raidz2-0.*\n/],
  ['its end', /\nerrors.*\n/],
])('takes no layout from a status without %s', async (_, missing) => {
  await enterText(statusText(['raidz2-0', '  sda', '  sdb', '  sdc', '  sdd']).replace(missing, ''));
  expect(advice()).toContain('is incomplete');
  expect(canUse()).toBe(false);
});

it('makes up no number for a vdev, also after a reload', async () => {
  await paste(TWO_MIRRORS_LIST.replaceAll(/mirror-\d/g, 'mirror'));
  press('remove a vdev?');
  open(location.hash);
  expect(document.body.textContent).toMatch(/mirror\s\(1\/2\).*mirror\s\(2\/2\)/);
  expect(document.body.textContent).not.toMatch(/mirror-NEW|zpool remove/);
  press('Back to the options for more space');
  press(/^Add another mirror/);
  expect(commands()).toBe('zpool add vm mirror NEW1 NEW2');
});

it.each([
  ['111G', '120 GB'],
  ['119G', '128 GB'],
  ['476G', '512 GB'],
  ['170G', '200 GB'],
  ['2.40T', '3 TB'],
])('proposes disks that are sold for a mirror of %s', async (size, sold) => {
  await paste(listText([`vm ${size} 0 ${size}`, `mirror-0 ${size} 0 ${size}`, '  sda -', '  sdb -']));
  expect(textsOf('.pool-way').find((way) => way.startsWith('Add a second'))).toContain(`Buy 2 × ${sold}`);
});
