import { describe, expect, it } from 'vitest';
import { journalLines, reportText } from '#course/run/difference-report.ts';
import type { SavedRun } from '#course/run/saved-run.ts';
import { formatFault, parseDirective } from '#course/script/directives.ts';
import type { Fault } from '#simulator/hardware/types.ts';

const FAULTS: readonly Fault[] = [
  { kind: 'power-off', host: 'PMX2' },
  { kind: 'unplug', host: 'PMX1', nic: 'eno2' },
  { kind: 'partition', groups: [['PMX1'], ['PMX2', 'PMX3']] },
  { kind: 'disk-errors', host: 'PMX1', disk: 'sda', readPercent: 5, writePercent: 0 },
  { kind: 'heal' },
];

describe('a report of a difference', () => {
  it('formats faults in script syntax', () => {
    for (const fault of FAULTS)
      expect(parseDirective(`fault ${formatFault(fault)}`)).toEqual({ kind: 'fault', fault });
  });

  const run: SavedRun = {
    scenario: 'pair',
    seed: 1,
    endMs: 5000,
    entries: [
      { atMs: 0, input: { kind: 'shell.open', session: 'PMX1', host: 'PMX1' } },
      { atMs: 1500, input: { kind: 'shell.line', session: 'PMX1', text: 'pvecm status' } },
      { atMs: 2000, input: { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } } },
    ],
  };

  it('lists the inputs with their times', () => {
    expect(journalLines(run)).toEqual(['+1.500 s  PMX1# pvecm status', '+2.000 s  @ fault power-off PMX2']);
  });

  it('lists a click as its command, without its password', () => {
    const input = {
      kind: 'shell.request',
      host: 'PMX2',
      line: 'pvecm add PMX1',
      answers: ['secret'],
    } as const;
    expect(journalLines({ ...run, entries: [{ atMs: 0, input }] })).toEqual([
      '+0.000 s  PMX2 (web interface)# pvecm add PMX1',
    ]);
  });

  it('includes the expected output, version, recent lines, seed and link', () => {
    const lines = Array.from({ length: 100 }, (_, at) => `line ${at}`);
    const report = reportText({
      run,
      link: 'https://x/#run',
      host: 'PMX1',
      version: '9.2.11',
      lines,
      expected: ' 42 ',
    });
    expect(report).toContain('\n42\n');
    expect(report).toContain('PMX1 (9.2.11)');
    expect(report).toContain('line 99');
    expect(report).not.toContain('line 5\n');
    expect(report).toContain('Done in pair, seed 1');
    expect(report).toMatch(/https:\/\/x\/#run\n$/);
  });
});
