/** Tests the behaviour that differs on older Proxmox VE releases. */
import { describe, expect, it } from 'vitest';
import type { PveRelease } from '#simulator/os/pve-releases.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { openShell } from '../../support/shell.ts';

function clusterOn(release: PveRelease) {
  const hosts = presets.trio.hosts.map((host) => ({ ...host, release }));
  const cluster = openShell({ ...presets.trio, hosts });
  const stdout = (line: string) => cluster.run('PMX1', line).stdout;
  return { ...cluster, stdout, stderr: (line: string) => cluster.run('PMX1', line).stderr };
}

describe.each([
  ['7.3', 'pve-manager/7.3-3/c3928077 (running kernel: 5.15.74-1-pve)\n', 'bullseye', '2.1'],
  ['8.4', 'pve-manager/8.4.1/2a5fa54a8503f96d (running kernel: 6.8.12-9-pve)\n', 'bookworm', '2.2'],
] as const)('Proxmox VE %s', (release, version, debian, openZfs) => {
  const { run, stdout, stderr, advance, fault } = clusterOn(release);

  it('reports its version and the matching Debian and OpenZFS', () => {
    expect(stdout('pveversion')).toBe(version);
    expect(stdout('cat /etc/os-release')).toContain(`(${debian})`);
    expect(stdout('zpool version')).toMatch(new RegExp(`^zfs-${openZfs}`));
    expect(stderr('zfs rewrite /root')).toContain("unrecognized command 'rewrite'");
  });

  it('has groups in place of rules, and moves services by them', () => {
    expect(stderr('ha-manager rules list')).toContain("ERROR: unknown command 'ha-manager rules'");
    stdout('qm create 100 --name web1');
    stdout('ha-manager groupadd prefer_pve2 --nodes PMX2:2,PMX1:1 --restricted');
    stdout('ha-manager add 100 --group prefer_pve2');
    expect(stdout('ha-manager groupconfig')).toBe(
      'group: prefer_pve2\n\tnodes PMX1:1,PMX2:2\n\trestricted 1\n\n',
    );
    expect(stdout('pvesh get /cluster/ha/groups --output-format json')).toContain('"group":"prefer_pve2"');
    expect(stderr('ha-manager groupremove prefer_pve2')).toBe(
      "delete ha group failed: ha group is used by service 'vm:100'\n",
    );
    advance(120_000);
    expect(stdout('ha-manager status')).toContain('service vm:100 (PMX2, started)\n');
    expect(stdout('cat /etc/pve/ha/groups.cfg')).toBe(stdout('ha-manager groupconfig'));
    fault({ kind: 'power-off', host: 'PMX2' });
    advance(200_000);
    expect(stdout('ha-manager status')).toContain('service vm:100 (PMX1, started)\n');
  });

  it('has the files of that release in /etc/pve', () => {
    const isOld = release === '7.3';
    expect(stdout('ls /etc/pve').includes('mapping')).toBe(!isOld);
    expect(stdout('ls /etc/pve/local').includes('ssh_known_hosts')).toBe(!isOld);
    expect(stdout('cat /etc/pve/storage.cfg')).not.toContain('import');
  });

  it('uses the QEMU version and MAC address scheme of that release for a new VM', () => {
    const isOld = release === '7.3';
    stdout('qm create 105 --net0 virtio,bridge=vmbr0');
    const config = stdout('qm config 105');
    expect(config).toContain(`meta: creation-qemu=${isOld ? '7.1.0' : '9.2.0'},`);
    expect(config).toMatch(
      isOld ? /virtio=[0-9A-F][26AE](:[0-9A-F]{2}){5}/ : /virtio=BC:24:11(:[0-9A-F]{2}){3}/,
    );
  });

  it('has a maintenance mode from 8 on', () => {
    const { exitCode } = run('PMX1', 'ha-manager crm-command node-maintenance enable PMX3');
    expect(exitCode).toBe(release === '7.3' ? 255 : 0);
  });

  it('has no --token-coefficient option in pvecm create', () => {
    expect(stdout('pvecm help create --verbose')).not.toContain('token-coefficient');
  });
});

describe('a cluster being upgraded from 8 to 9', () => {
  it('keeps its groups while one node runs 8', () => {
    const hosts = presets.trio.hosts.map((host, at) =>
      at === 2 ? { ...host, release: '8.4' as const } : host,
    );
    const { run, advance } = openShell({ ...presets.trio, hosts });
    run('PMX3', 'qm create 100; ha-manager groupadd here --nodes PMX3; ha-manager add 100 --group here');
    advance(120_000);
    expect(run('PMX1', 'ha-manager groupconfig').stdout).toContain('group: here\n');
  });

  it('refuses groups once all nodes run 9', () => {
    const { stderr } = clusterOn('9.2');
    expect(stderr('ha-manager groupadd prefer --nodes PMX1')).toBe(
      'cannot create group: ha groups have been migrated to rules\n',
    );
    for (const line of ['ha-manager groupconfig', 'pvesh get /cluster/ha/groups']) {
      expect(stderr(line)).toBe('cannot index groups: ha groups have been migrated to rules\n');
    }
  });
});
