import { describe, expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { openShell } from '../../../support/shell.ts';

/** Runs `explain` on PMX1 after PMX3, which hosts two HA guests, has lost power. */
function runExplain(lang: 'de' | 'en', columns: number, args = '', seconds = 200) {
  const pveFiles = {
    'nodes/PMX3/qemu-server/100.conf': 'memory: 2048\nname: web1\n',
    'nodes/PMX3/qemu-server/101.conf': 'memory: 2048\nname: mail1\n',
    'ha/resources.cfg': 'vm: 100\n\tstate started\n\nvm: 101\n\tstate started\n\n',
  };
  const simulation = startSimulation({ ...presets.trio, pveFiles, runningForMs: 240_000 }, 1);
  simulation.apply({ kind: 'shell.open', session: 'reader', host: 'PMX1', lang, columns, rows: 24 });
  simulation.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX3' } });
  simulation.apply({ kind: 'advance', ms: seconds * 1000 });
  return openShell(simulation).type('reader', `explain ${args}`);
}

describe('explain', () => {
  it("describes the last fault in the reader's language and number format", () => {
    const german = runExplain('de', 80).text;
    expect(german).toContain('+0:00   PMX3 ist ohne Strom.\n');
    expect(german).toMatch(/Gewartet: Token-Timeout von \d,\d\ss\./);
    const english = runExplain('en', 80).text;
    expect(english).toContain('+0:00   PMX3 has lost power.\n');
    expect(english).toMatch(/Waited: token timeout of \d\.\d\ss\./);
  });

  it('says what a guest that is still down is waiting for', () => {
    const { text } = runExplain('en', 80, '100', 100);
    expect(text).toMatch(
      /VM 100 {11}web1: since \d\d:\d\d:\d\d, 100\ss so far\n.*PMX3 is being fenced\. Its lock expires at/,
    );
  });

  it('limits the output to the given guest', () => {
    expect(runExplain('en', 80).text).toMatch(/^VM 101 {11}mail1: /m);
    expect(runExplain('en', 80, 'web1').text).not.toMatch(/^VM 101 /m);
  });

  it('reports a guest that runs but is unreachable for clients', () => {
    const lab = openShell('pair');
    lab.run('PMX1', 'qm create 100 --name web1 --start');
    lab.advance(60_000);
    lab.run('PMX1', 'ip link set eno1 down');
    lab.advance(10_000);
    expect(lab.run('PMX2', 'explain web1').text).toMatch(
      /^VM 100 {11}web1: since \d\d:\d\d:\d\d, 10\ss so far$/m,
    );
  });

  it('reports the data lost by a guest that started from a replica', () => {
    const lab = openShell('pair-qdevice');
    for (const host of ['PMX1', 'PMX2']) lab.run(host, 'zpool create tank /dev/disk/by-id/nvme-A');
    lab.run('PMX1', [
      'pvesm add zfspool tank --pool tank; qm create 100 --scsi0 tank:4 --start; ha-manager add vm:100',
      "pvesr create-local-job 100-0 PMX2 --schedule '*/5'",
    ]);
    lab.advance(400_000);
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.advance(300_000);
    expect(lab.run('PMX2', 'explain 100').text).toMatch(
      /Data written from 09:05:00 to 09:06:\d\d is lost: 10\d\ss\./,
    );
  });

  it.each([100, 400, 600, 900])('prints spans that match their two times (%i ms into a second)', (ms) => {
    const lab = openShell('pair-qdevice');
    for (const host of ['PMX1', 'PMX2']) lab.run(host, 'zpool create tank /dev/disk/by-id/nvme-A');
    lab.run('PMX1', [
      'pvesm add zfspool tank --pool tank; qm create 100 --scsi0 tank:4 --start; ha-manager add vm:100',
      "pvesr create-local-job 100-0 PMX2 --schedule '*/5'",
    ]);
    lab.advance(400_000 + ms);
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.advance(300_000);
    const text = lab.run('PMX2', 'explain 100').text.replace(/\s+/g, ' ');
    const secondsOf = (clock) => Date.parse(`1970-01-01T${clock}Z`) / 1000;
    const [, from, to, lost] = /written from (\S+) to (\S+) is lost: (\d+) s/.exec(text);
    expect(Number(lost)).toBe(secondsOf(to) - secondsOf(from));
    const [, minutes, seconds = 0, down, up] = /(\d) min(?: (\d+) s)?, from (\S+) to (\S+)/.exec(text);
    expect(minutes * 60 + Number(seconds)).toBe(secondsOf(up) - secondsOf(down));
  });

  it.each([
    ['en', 'HA could not stop the guest on PMX1', 'and is still running', 'It has ended since'],
    ['de', 'auf PMX1 nicht stoppen', 'und läuft noch', 'Er ist inzwischen beendet'],
  ] as const)('names the task that made a stop by HA fail (%s)', (lang, failure, running, ended) => {
    const simulation = startSimulation('trio-ceph', 1);
    simulation.apply({ kind: 'shell.open', session: 'reader', host: 'PMX1', lang, columns: 80, rows: 24 });
    const run = (line: string, ms = 0) =>
      openShell(simulation).type('reader', line, ms).text.replaceAll(/\s+/g, ' ');
    run('qm create 200 --scsi0 vm_nvme:32; ha-manager add vm:200', 120_000);
    run('qm clone 200 201 --bwlimit 1000 >/dev/null & sleep 1; qm stop 200', 60_000);
    for (const text of [failure, "can't lock file", 'qmclone', running, 'set vm:200 --state disabled'])
      expect(run('explain')).toContain(text);
    expect(run('explain 100')).not.toContain(failure);
    run('kill %1', 2000);
    expect(run('explain 200')).toContain(ended);
  });

  it.each([30, 40, 80, 200])('fits a terminal of %i columns', (columns) => {
    const widest = Math.max(
      ...runExplain('de', columns)
        .text.split('\n')
        .map((row) => row.length),
    );
    expect(widest).toBeLessThanOrEqual(Math.min(columns, 100));
  });

  it('rejects an unknown fault number or guest', () => {
    expect(runExplain('de', 80, '9')).toMatchObject({
      text: 'explain: So viele Ausfälle gab es noch nicht: bisher 1.\n',
      exitCode: 1,
    });
    expect(runExplain('en', 80, 'mail')).toMatchObject({ exitCode: 1 });
  });
});
