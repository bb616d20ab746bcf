/** Alters small recordings of Proxmox VE's tools, and expects the comparison to notice. */
import { describe, expect, it } from 'vitest';
import { compareCommand } from '#tools/conformance/pve/compare.ts';
import { type CommandEntry, parsePveRecording } from '#tools/conformance/pve/read.ts';
import { replayPve } from '#tools/conformance/pve/replay.ts';

const HEADER = 'case: A test\nmachines: virtual machines\nstart: pair-qdevice\n\n';

function differences(entries: string) {
  const results = replayPve([parsePveRecording('test', HEADER + entries)]);
  return results.flatMap(({ steps }) => steps).filter(({ isEqual }) => !isEqual);
}

function compare(command: string, real: Partial<CommandEntry>, simulated: Partial<CommandEntry>) {
  const [entry] = parsePveRecording('test', `${HEADER}[0] PMX1# ${command}\n= 0 after 0 s`).entries;
  if (entry?.kind !== 'command') throw new Error('The entry is no command.');
  return compareCommand({ ...entry, ...real }, { ...entry, ...simulated }).step;
}

describe('the comparison of one output', () => {
  it('ignores a date, but not the state beside it', () => {
    const lrm = (state: string, day: string) => ({ output: [`lrm PMX1 (${state}, ${day} 03:58:08 2027)`] });
    const real = lrm('idle', 'Sun Jan  3');
    expect(compare('ha-manager status', real, lrm('idle', 'Mon Jan  4')).isEqual).toBe(true);
    expect(compare('ha-manager status', real, lrm('active', 'Sun Jan  3')).isEqual).toBe(false);
  });

  it.each([
    ['pvecm qdevice remove', 17, 255, true],
    ['pvecm qdevice remove', 17, 0, false],
    ['pvecm qdevice remove', 127, 255, false],
    ['pvecm status | grep Flags', 2, 255, false],
    ['systemctl is-active corosync', 3, 4, false],
  ])('takes the exit statuses of %s, %i and %i, as equal: %s', (command, real, simulated, isEqual) => {
    expect(compare(command, { exit: real }, { exit: simulated }).isEqual).toBe(isEqual);
  });

  it('names a deciding line that reads differently', () => {
    const votes = (total: number) => ({
      guide: 'verify',
      output: ['Expected votes:   3', 'Highest expected: 3', `Total votes:      ${total}`],
    });
    expect(compare('pvecm status', votes(3), votes(3)).isEqual).toBe(true);
    expect(compare('pvecm status', votes(3), votes(2)).output?.difference).toMatch(/^!\|verify sign /m);
  });
});

describe('the replay', () => {
  const ISOLATE = '[0] @ fault partition PMX1 PMX2,zeuge\n';

  it('does not accept the state before the latest change', () => {
    const stop = '[30] PMX1# systemctl stop corosync-qdevice\n= 0 after 1 s\n';
    const look = `${stop}[31] PMX1# systemctl is-active corosync-qdevice\n`;
    expect(differences(`${look}| inactive\n= 3 after 0 s`)).toEqual([]);
    expect(differences(`${look}| active\n= 0 after 0 s`)).toHaveLength(1);
  });

  it('accepts a reset only near its recorded time', () => {
    expect(differences(`${ISOLATE}[65] ! watchdog-reset PMX1`)).toEqual([]);
    expect(differences(`${ISOLATE}[110] ! watchdog-reset PMX1`)).toHaveLength(1);
  });

  it('reports a reset that only the real node had', () => {
    expect(differences('[65] ! watchdog-reset PMX1')).toMatchObject([{ actual: 'no reset' }]);
  });

  it('reports a reset that only the simulator has, even after the last command', () => {
    expect(differences(`${ISOLATE}[120] // The end.`)).toMatchObject([{ step: 0, expected: 'no reset' }]);
  });
});
