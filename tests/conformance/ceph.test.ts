import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseCephEntries } from '#tools/conformance/ceph/recording.ts';
import { replayCeph } from '#tools/conformance/ceph/replay.ts';

const text = readFileSync('tests/recordings/ceph/02-one-host-down.txt', 'utf8');

function differing(recorded: string): readonly string[] {
  const { steps } = replayCeph({ name: '02', title: '', before: [], entries: parseCephEntries(recorded) });
  return steps.filter(({ isEqual }) => !isEqual).map(({ command }) => command);
}

describe('a Ceph recording', () => {
  it.each([
    ['the health', 'health: HEALTH_OK', 'health: HEALTH_WARN', 'ceph -s'],
    ['a PG state', '31 active+undersized+degraded', '31 undersized+degraded+peered', 'ceph -s'],
    [
      'the degraded share',
      'pgs:     96/288 objects degraded (33.333%)',
      'pgs:     9/288 objects degraded (3.125%)',
      'ceph -s',
    ],
    ['the state of an OSD', 'osd.2    down', 'osd.2      up', 'ceph osd tree'],
    ['a stall', 'after 26.2 s', 'after 20.0 s', 'connected client'],
    ['whether a write succeeds', '\nwritten\n', '\n(no answer within 8 s)\n', 'rados'],
    [
      'the time until out',
      '02:24:46 mon.PMX1 [INF] Marking',
      '02:24:26 mon.PMX1 [INF] Marking',
      'cluster log',
    ],
  ])('differs in one step when %s is changed', (_, from, to, command) => {
    expect(differing(text.replace(from, to))).toEqual([expect.stringContaining(command)]);
  });

  it('is refused when a line is not understood', () => {
    expect(() => parseCephEntries('// title\n@ 01:00:00 start\n[+1 s] what')).toThrow('not understood');
    expect(() => differing('// title\n@ 01:00:00 explode')).toThrow('not known');
  });
});

it('npm run conformance fails when its filter matches nothing', () => {
  const args = ['tools/conformance/run.ts', '--recordings', 'tests/recordings/ceph', '--only', 'zzzz'];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringContaining('matches --only zzzz')]);
});
