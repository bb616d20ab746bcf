/** A disk that a resilver is still filling is no redundancy, however `zpool status` shows it. */
import { describe, expect, it } from 'vitest';
import { poolImpact } from '#my-cluster/report/pool-impact.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf } from './support.ts';

const RUNNING = [
  '  scan: resilver in progress since Tue Nov 17 09:20:00 2026\n\t90G / 207G scanned at 1.1G/s',
  ' scrub: resilver in progress for 0h12m, 21.50% done, 0h44m to go',
  '  scan: resilver (mirror-0) in progress since Tue Nov 17 09:20:00 2026',
  'status: One or more devices is currently being resilvered.',
];
const [SCAN = ''] = RUNNING;
const DONE = '  scan: resilvered 207G in 00:31:02 with 0 errors on Tue Nov 17 09:51:02 2026';

function status(message: string, vdev: string, ...disks: string[]): string {
  const rows = ['lake DEGRADED', `  ${vdev} DEGRADED`, ...disks.map((disk) => `    ${disk}`)];
  const table = rows.map((row) => `\t${row.replace(/ [A-Z]{6,}/, '$& 0 0 0')}`).join('\n');
  return `  pool: lake\n state: DEGRADED\n${message}\nconfig:\n${table}\nerrors: No known data errors\n`;
}

/** The pool's state once `sda` has failed too. */
function afterFailure(text: string): string | undefined {
  const { inventory } = clusterOf(text);
  const node = inventory.nodes[0]?.name;
  return poolImpact(inventory, { id: 'sda', kind: 'disk', node, pools: ['lake'], disks: ['sda'] })[0]?.state;
}

const group = (name: string, label = '') => [`${name} DEGRADED`, '  sdy FAULTED', `  sdz ONLINE${label}`];

describe.each(['replacing-1', 'spare-1', 'replacing', 'spare'])('the new disk below %s', (name) => {
  it.each(RUNNING)('does not count during %j', (message) => {
    const text = status(message, 'mirror-0', 'sda ONLINE', ...group(name));
    expect(afterFailure(text)).toBe('SUSPENDED');
    expect(risksOf(clusterOf(text)).map(({ code }) => code)).toEqual(['resilvering']);
  });

  it.each([' (resilvering)', ' (awaiting resilver)'])('does not count with the label%s', (label) => {
    expect(afterFailure(status(DONE, 'mirror-0', 'sda ONLINE', ...group(name, label)))).toBe('SUSPENDED');
  });

  it.each(['raidz2-0', 'draid2:2d:5c:1s-0'])('does not count beside an offline disk of %s', (vdev) => {
    const disks = ['sda ONLINE', 'sdb OFFLINE', 'sdc ONLINE', 'sdd ONLINE', ...group(name)];
    expect(afterFailure(status(SCAN, vdev, ...disks))).toBe('SUSPENDED');
  });
});

it('counts a spare after the resilver, but no disk that is still below "replacing"', () => {
  expect(afterFailure(status(DONE, 'mirror-0', 'sda ONLINE', ...group('spare-1')))).toBe('DEGRADED');
  expect(afterFailure(status(DONE, 'mirror-0', 'sda ONLINE', ...group('replacing-1')))).toBe('SUSPENDED');
});

it('counts the old disk while it still works', () => {
  const disks = ['sda ONLINE', 'replacing-1 ONLINE', '  sdy ONLINE', '  sdz ONLINE'];
  expect(afterFailure(status(SCAN, 'mirror-0', ...disks).replaceAll('DEGRADED', 'ONLINE'))).toBe('DEGRADED');
});

it('counts a finished spare while the failed disk is being replaced', () => {
  const replacing = group('replacing-0', ' (resilvering)').map((row) => `  ${row}`);
  const disks = ['sda ONLINE', 'spare-1 DEGRADED', ...replacing, '  sds ONLINE'];
  expect(afterFailure(status(SCAN, 'mirror-0', ...disks))).toBe('DEGRADED');
});

it.each([[['sdb ONLINE']], [['sdb ONLINE', 'sdc ONLINE']], [['sdb OFFLINE', 'sdc ONLINE']]])(
  'cannot tell if no label shows which disk was attached beside %j',
  (others) => expect(afterFailure(status(SCAN, 'mirror-0', 'sda ONLINE', ...others))).toBe('UNKNOWN'),
);

it('finds the resilver in an excerpt that begins below the line "pool:"', () => {
  const text = status(SCAN, 'mirror-0', 'sda ONLINE', ...group('spare-1'));
  expect(afterFailure(text.slice(text.indexOf(SCAN)))).toBe('SUSPENDED');
});

it('keeps the resilver when "zpool list -v" shows the new disk as online', () => {
  const rows = ['  mirror-0 2T 1T 1T - - 1% 50% - DEGRADED', '    sda 2T - - - - - - - ONLINE'];
  const spare = group('spare-1').map((row) => `    ${row.replace(/ (?=[A-Z])/, ' - - - - - - - - ')}`);
  const list = ['lake 2T 1T 1T - - 1% 50% 1.00x DEGRADED -', ...rows, ...spare].join('\n');
  expect(afterFailure(status(SCAN, 'mirror-0', 'sda ONLINE', ...group('spare-1')) + list)).toBe('SUSPENDED');
});
