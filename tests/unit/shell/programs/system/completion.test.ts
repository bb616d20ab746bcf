import { describe, expect, it } from 'vitest';
import { completeLine } from '#shell/lineeditor/completion.ts';
import { openShell } from '../../../support/shell.ts';

const on = openShell('pair-qdevice');
on.open('PMX1');

function completions(line: string): string[] {
  return completeLine(on.world, on.session('PMX1'), line).candidates.map((candidate) => candidate.text);
}

describe('tab completion', () => {
  it.each([
    ['systemctl sta', ['start', 'status']],
    ['systemctl status corosync-q', ['corosync-qdevice.service']],
    ['journalctl -fu pve-ha', ['pve-ha-crm.service', 'pve-ha-lrm.service']],
    ['ip addr show dev vm', ['vmbr0']],
    ['ssh z', ['zeuge']],
    ['apt install corosync-qn', ['corosync-qnetd']],
    ['apt po', ['policy']],
    ['service cor', ['corosync', 'corosync-qdevice']],
    ['service cron st', ['start', 'status', 'stop']],
    ['man timed', ['timedatectl']],
    ['help jour', ['journalctl']],
  ])('%s', (line, expected) => {
    expect(completions(line).sort()).toEqual(expected);
  });
});
