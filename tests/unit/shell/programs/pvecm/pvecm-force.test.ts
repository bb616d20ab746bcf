import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const ODD = 'Clusters with an odd node count are not officially supported!\n';

describe('pvecm --force', () => {
  it('lifts the refusal of a QDevice for three nodes without a word', () => {
    const on = openShell('trio');
    expect(on.run('PMX1', 'pvecm qdevice setup 192.0.2.20 >/dev/null')).toMatchObject({
      text: ODD,
      exitCode: 255,
    });
    const forced = on.run('PMX1', 'pvecm qdevice setup 192.0.2.20 --force').text;
    expect(forced).toContain('ssh-copy-id');
    expect(forced).not.toContain(ODD);
  });

  it('overwrites the entry of a node, but only with its id and votes', () => {
    const on = openShell('trio');
    const conf = () => on.run('PMX1', 'cat /etc/pve/corosync.conf').text;
    const [, first, second] = /name: PMX3[^}]*ring0_addr: (\S+)\s+ring1_addr: (\S+)/.exec(conf()) ?? [];
    const add = (words: string) =>
      on.run('PMX1', `pvecm addnode PMX3 --link0 ${first} --link1 ${second} ${words}`).text;
    for (const words of ['', '--force --nodeid 7', '--force --votes 2'])
      expect(add(words)).toContain("can't add existing node 'PMX3'");
    on.run('PMX1', 'pvecm delnode PMX2');
    expect(add('--force')).toBe("forcing overwrite of configured node 'PMX3'\n");
    expect(conf()).toMatch(/name: PMX3\s+nodeid: 3\n/);
  });
});
