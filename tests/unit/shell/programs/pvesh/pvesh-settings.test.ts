/** Tests reading node and cluster settings with `pvesh get`. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';

describe('the API for settings', () => {
  const lab = openShell('pair');
  const outputOf = (line: string) => lab.run('PMX1', line).text;
  const apiGet = (path: string) => JSON.parse(outputOf(`pvesh get ${path} --output-format json`));

  it("returns the settings from the system's files, also for another node", () => {
    expect(apiGet('/nodes/PMX2/network --type bridge')).toMatchObject([
      { iface: 'vmbr0', bridge_ports: 'eno1', cidr: '192.0.2.12/24', method: 'static' },
    ]);
    outputOf(
      'echo "nameserver 192.0.2.53" >> /etc/resolv.conf; echo "migration: insecure" >> /etc/pve/datacenter.cfg',
    );
    expect(apiGet('/nodes/PMX1/dns').dns2).toBe('192.0.2.53');
    expect(apiGet('/cluster/options')).toMatchObject({ keyboard: 'de', migration: { type: 'insecure' } });
    expect(apiGet('/nodes/PMX1/time').localtime - apiGet('/nodes/PMX1/time').time).toBe(3600);
    expect(apiGet('/cluster/config/nodes').map((node: { nodeid: string }) => node.nodeid)).toEqual([
      '1',
      '2',
    ]);
  });

  it('controls services and reports their state', () => {
    expect(outputOf('pvesh create /nodes/PMX2/services/pvestatd/stop')).toContain(':srvstop:pvestatd:');
    expect(lab.run('PMX2', 'systemctl is-active pvestatd').text).toBe('inactive\n');
    expect(apiGet('/nodes/PMX2/services/pvestatd/state')).toMatchObject({
      state: 'dead',
      'unit-state': 'enabled',
    });
    expect(lab.run('PMX1', 'pvesh create /nodes/PMX1/services/nix/stop').exitCode).not.toBe(0);
    expect(apiGet('/cluster/log --max 1')[0].msg).toContain('srvstop');
  });

  it('lists snapshots with the current state last', () => {
    outputOf('qm create 300 --memory 512; qm snapshot 300 before');
    expect(apiGet('/nodes/PMX1/qemu/300/snapshot')).toMatchObject([
      { name: 'before', vmstate: 0 },
      { name: 'current', parent: 'before', running: 0 },
    ]);
  });

  it('returns individual users, roles and storages', () => {
    outputOf('pveum user add ann@pve --comment Ann; pveum user token add ann@pve api');
    expect(apiGet('/access/users/ann@pve')).toMatchObject({
      comment: 'Ann',
      tokens: { api: { privsep: 1 } },
    });
    expect(lab.run('PMX1', 'pvesh get /access/users/bob@pve').exitCode).not.toBe(0);
    expect(apiGet('/access/roles/PVEAuditor')['VM.Audit']).toBe(1);
    const before = apiGet('/nodes/PMX1/storage/local/content').length;
    outputOf('touch /var/lib/vz/template/iso/tiny.iso');
    expect(apiGet('/nodes/PMX1/storage/local/content')).toHaveLength(before + 1);
    expect(apiGet('/nodes/PMX2/storage/local/status')).toMatchObject({ type: 'dir', active: 1 });
  });
});
