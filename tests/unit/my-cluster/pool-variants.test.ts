import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf, facts, importOrThrow, rowsOf } from './support.ts';

const layout = (text: string) =>
  facts(text).pools.map(
    ({ name, vdevs = [] }: { name: string; vdevs?: object[] }) =>
      `${name}:${vdevs.map((vdev) => ` ${Object.values(vdev).join(' ')}`).join()}`,
  );
const risks = (text: string) => risksOf(clusterOf(text)).map(({ code }) => code);
const nextStates = (text: string) =>
  rowsOf(clusterOf(text)).flatMap(({ failure, impact }) =>
    failure.kind === 'disk' ? [impact.pools[0]?.state] : [],
  );
const mirror = (...rows: string[]) =>
  ['lake ONLINE 0 0 0', '  mirror-0 ONLINE 0 0 0', ...rows.map((row) => `    ${row}`)].join('\n');

describe('zpool list', () => {
  it('reads several pools without the column DEDUP', () => {
    const text =
      'NAME SIZE USED AVAIL CAP HEALTH ALTROOT\nlake 2T 1T 1T 50% ONLINE -\npond 4G 1G 3G 25% ONLINE -';
    expect(layout(text)).toEqual(['lake:', 'pond:']);
  });

  it('does not take a faulted pool for a disk of the pool above it', () => {
    const text = `lake 2T 1T 1T - - 1% 50% 1.00x ONLINE -
  sda 2T 1T 1T - - 1% 50% - ONLINE
pond - - - - - - - - FAULTED -`;
    expect(layout(text)).toEqual(['lake: data disk 1', 'pond:']);
  });
});

describe('zpool status', () => {
  it.each(['FAULTED', 'SUSPENDED', 'UNAVAIL'])(
    'reports a %s pool as down, not as one failed disk',
    (state) => {
      const rows = `lake ${state} 0 0 0\n  mirror-0 UNAVAIL 0 0 0\n    sda FAULTED 0 0 0\n    sdb REMOVED 0 0 0`;
      expect(risks(`pool: lake\nstate: ${state}\nconfig:\n${rows}`)).toEqual(['poolDown']);
    },
  );

  it('reads past a wrapped line', () => {
    const text = mirror('123 UNAVAIL 0 0 0 was\n/dev/disk/by-id/ata-ONE-part1', 'sdb ONLINE 0 0 0');
    expect(layout(text)).toEqual(['lake: data mirror 2']);
  });

  it('makes no pool of an excerpt that begins with a disk', () => {
    const { paste } = importOrThrow('quorum OK\nata-ONE ONLINE 0 0 0\nata-TWO ONLINE 0 0 0');
    expect([paste.pools.size, paste.notes[0]?.code]).toEqual([0, 'noPoolName']);
  });

  it('gives no layout when GUIDs hide the vdev types', () => {
    const text = 'lake ONLINE 0 0 0\n  71 ONLINE 0 0 0\n    72 ONLINE 0 0 0\n    73 ONLINE 0 0 0';
    expect(layout(text)).toEqual(['lake:']);
  });

  it('keeps disks with masked serial numbers apart', () => {
    expect(nextStates(mirror('ata-XXXX ONLINE 0 0 0', 'ata-XXXX ONLINE 0 0 0'))).toEqual(['DEGRADED']);
  });

  it('does not count on an attached disk until it is resilvered', () => {
    const resilvering = 'sdb ONLINE 0 0 0 (resilvering)';
    const table = mirror('sda ONLINE 0 0 0', resilvering);
    expect(nextStates(`${table}\nerrors: No known data errors`)).toEqual(['SUSPENDED']);
    expect(nextStates(table)).toEqual(['UNKNOWN']);
    expect(nextStates(mirror('sda ONLINE 0 0 0 (resilvering)', resilvering))).toEqual(['UNKNOWN']);
  });

  it('does not count on a spare that has already taken over', () => {
    const used = mirror(
      'sda ONLINE 0 0 0',
      'spare-1 DEGRADED 0 0 0',
      '  sdb FAULTED 0 0 0',
      '  sdc ONLINE 0 0 0',
    );
    const [pool] = importOrThrow(`${used}\nspares\n  sdc INUSE currently in use\n  sdd AVAIL`).inventory
      .pools;
    expect(pool?.vdevs.map(({ disks }) => disks.map(({ name }) => name))).toEqual([['sda', 'sdc'], ['sdd']]);
  });

  it('finds a resilver and data errors that no row shows', () => {
    const table = mirror('sda ONLINE 0 0 0', 'sdb ONLINE 0 0 0');
    const head = 'pool: lake\nstate: ONLINE\nscan: resilver in progress since Tue\nconfig:';
    expect(risks(`${head}\n${table}`)).toEqual(['resilvering']);
    expect(risks(`${table}\nerrors: Permanent errors have been detected`)).toEqual(['damagedData']);
    expect(risks(`${table}\nerrors: 3 data errors, use '-v' for a list`)).toEqual(['damagedData']);
    expect(risks(`${table}\nerrors: No known data errors`)).toEqual([]);
  });
});
