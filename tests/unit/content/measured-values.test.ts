import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { measuredValues } from '#site/figures/worked/measured-values.ts';
import { secondsOf } from '#tools/conformance/ceph/recording.ts';

const recording = (path: string): string => readFileSync(`tests/recordings/${path}`, 'utf8');
const figure = (name: keyof typeof measuredValues): number => measuredValues[name].value;
const range = (values: readonly number[]): readonly number[] => [Math.min(...values), Math.max(...values)];

describe('the measurements on the page /simulation/', () => {
  it('give the times that were recorded for Corosync', () => {
    const notes = recording('quorum/README.md');
    const times = [...notes.matchAll(/^\| 2 \|(?:[^|]+\|){3}(.+)/gm)].flatMap(
      ([, cells = '']) => cells.match(/[\d.]+/g)?.map(Number) ?? [],
    );
    expect(range(times)).toEqual([figure('detection.min'), figure('detection.max')]);
    expect(notes).toContain(`only after ${figure('isolation.min')} to ${figure('isolation.max')} s`);
  });

  it('give the failover times that were recorded on Proxmox VE', () => {
    const runs = recording('pve/earlier/failover-times.txt').matchAll(
      /HA master: (\w+)\n.*power-off (\w+)\n.*\n.*--since '\S+ (\S+)'[\s\S]*?\| (\S+) .* starting service/g,
    );
    const times = { other: [] as number[], master: [] as number[] };
    for (const [, master, failed, cut = '', start = ''] of runs)
      times[master === failed ? 'master' : 'other'].push(secondsOf(start) - secondsOf(cut));
    expect([times.other.length, times.master.length]).toEqual([3, 3]);
    expect(range(times.other)).toEqual([figure('failover.other.min'), figure('failover.other.max')]);
    expect(range(times.master)).toEqual([figure('failover.master.min'), figure('failover.master.max')]);
  });

  it('give the stalls that were recorded for Ceph', () => {
    const stalls = [...recording('ceph/10-stall-times.txt').matchAll(/acknowledged at .*after ([\d.]+) s/g)];
    expect(range(stalls.map(([, time]) => Number(time)))).toEqual([figure('stall.min'), figure('stall.max')]);
  });

  it('give the amounts that were recorded for ZFS', () => {
    expect(recording('zfs/fill--single-1g.json')).toMatch(
      new RegExp(` ${figure('fill.free')}M[ -]+\\d+% +${figure('fill.cap')}%`),
    );
    expect(recording('zfs/dedup--single.json')).toMatch(
      new RegExp(`DDT entries ${figure('dedup.entries')}, .* ${figure('dedup.memory')}K in core`),
    );
  });
});
