import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { writeClusterLog } from '#simulator/pmxcfs/cluster-log.ts';
import { createPmxcfsLab, type PmxcfsLab } from './lab.ts';

interface Line {
  readonly uid: number;
  readonly time: number;
  readonly pri: number;
  readonly node: string;
  readonly msg: string;
}

/** Returns the entries of a host's `.clusterlog`, newest first. */
function logOf(lab: PmxcfsLab, host: string): Line[] {
  const { data }: { data: Line[] } = JSON.parse(lab.read(host, '/etc/pve/.clusterlog') ?? '');
  return data;
}

function writeLog(lab: PmxcfsLab, host: string, message: string): void {
  lab.act((ctx) =>
    writeClusterLog(ctx, host, { tag: 'test', priority: 5, pid: 4711, user: 'root@pam', message }),
  );
}

function isolate(lab: PmxcfsLab, host: string, kind: 'unplug' | 'plug'): void {
  for (const nic of ['eno2', 'eno3']) lab.fault({ kind, host, nic });
}

const FNV_PRIME = 0x100000001b3n;

/** An independent 64-bit FNV-1a, used to cross-check the order of nodes. */
function digest(name: string): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of Buffer.from(`${name}\0`)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * FNV_PRIME);
  return hash;
}

describe('.clusterlog', () => {
  it('sends an entry to all members at once, with its node', () => {
    const lab = createPmxcfsLab('trio');
    writeLog(lab, 'PMX2', 'hello');
    const lines = ['PMX1', 'PMX2', 'PMX3'].map((host) => logOf(lab, host)[0]);
    for (const line of lines) expect(line).toMatchObject({ node: 'PMX2', msg: 'hello', pri: 5, uid: 4 });
  });

  it('has the start entry of every node, identically on all', () => {
    const lab = createPmxcfsLab('trio');
    const starts = logOf(lab, 'PMX1');
    expect(starts.flatMap((line) => (line.uid === 1 ? [line.node] : [])).sort()).toEqual([
      'PMX1',
      'PMX2',
      'PMX3',
    ]);
    for (const host of ['PMX2', 'PMX3']) expect(logOf(lab, host)).toEqual(starts);
  });

  it('is merged in both directions when an isolated node rejoins', () => {
    const lab = createPmxcfsLab('trio');
    isolate(lab, 'PMX3', 'unplug');
    lab.wait(15_000);
    writeLog(lab, 'PMX3', 'alone');
    lab.wait(1000);
    writeLog(lab, 'PMX1', 'majority');
    expect(logOf(lab, 'PMX3').map((line) => line.msg)).not.toContain('majority');
    expect(logOf(lab, 'PMX2').map((line) => line.msg)).not.toContain('alone');
    isolate(lab, 'PMX3', 'plug');
    lab.wait(30_000);
    const merged = logOf(lab, 'PMX1');
    expect(merged.slice(0, 2).map((line) => line.msg)).toEqual(['majority', 'alone']);
    for (const host of ['PMX2', 'PMX3']) expect(logOf(lab, host)).toEqual(merged);
  });

  it('has each entry once after any merge, ordered by time, node and uid', async () => {
    const randomEntries = fc.array(
      fc.record({ host: fc.constantFrom('PMX1', 'PMX2', 'PMX3'), afterMs: fc.nat(1500) }),
      { maxLength: 12 },
    );
    await fc.assert(
      fc.property(randomEntries, (lines) => {
        const lab = createPmxcfsLab('trio');
        const fromBoot = logOf(lab, 'PMX1').length;
        isolate(lab, 'PMX3', 'unplug');
        lab.wait(15_000);
        lines.forEach(({ host, afterMs }, index) => {
          lab.wait(afterMs);
          writeLog(lab, host, `line ${index}`);
        });
        isolate(lab, 'PMX3', 'plug');
        lab.wait(30_000);
        const merged = logOf(lab, 'PMX1');
        for (const host of ['PMX2', 'PMX3']) expect(logOf(lab, host)).toEqual(merged);
        expect(merged.length).toBe(lines.length + fromBoot);
        const order = (a: Line, b: Line) =>
          a.time - b.time ||
          (a.node === b.node ? a.uid - b.uid : Number(BigInt.asIntN(32, digest(a.node) - digest(b.node))));
        expect(merged.toReversed()).toEqual(merged.toSorted(order));
      }),
      { numRuns: 25 },
    );
  });

  it('restarts with pmxcfs, and gets the earlier entries from the other nodes', () => {
    const lab = createPmxcfsLab('trio');
    writeLog(lab, 'PMX1', 'before');
    lab.fault({ kind: 'kill-unit', host: 'PMX2', unit: 'pve-cluster' });
    lab.wait(10_000);
    const lines = logOf(lab, 'PMX2');
    expect(lines.map((line) => line.msg)).toContain('before');
    expect(lines[0]).toMatchObject({ node: 'PMX2', uid: 1, msg: 'starting cluster log' });
  });
});
