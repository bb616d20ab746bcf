/** Tests containers whose root file system is an RBD image in a shared Ceph pool. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

const CREATE =
  'pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --hostname web --rootfs vm_nvme:4';

function withContainer(): Shell {
  const lab = openShell('trio-ceph');
  lab.run('PMX1', `${CREATE} --start 1`);
  lab.advance(10_000);
  return lab;
}

describe('a container on Ceph', () => {
  it('runs from its own mapped RBD image', () => {
    const lab = openShell('trio-ceph');
    expect(lab.run('PMX1', CREATE).text).toMatch(/^\/dev\/rbd0\nCreating filesystem with 1048576 4k blocks /);
    lab.run('PMX1', 'pct start 101; sleep 10');
    expect(lab.run('PMX1', 'pct exec 101 -- df -h / | tail -n1').text).toMatch(/^\/dev\/rbd0 +3\.9G /);
    expect(lab.run('PMX3', 'pvesm list vm_nvme --vmid 101').text).toMatch(
      /^vm_nvme:vm-101-disk-0 +raw +rootdir +4294967296 101$/m,
    );
    expect(lab.run('PMX1', 'pct stop 101; pct destroy 101; rbd ls vm_nvme').text).toBe('vm-100-disk-0\n');
  });

  it('rolls back to a snapshot, also on another node', () => {
    const lab = withContainer();
    lab.run('PMX1', "pct exec 101 -- sh -c 'echo one > /root/note'; pct snapshot 101 before");
    lab.run('PMX1', 'pct exec 101 -- rm /root/note');
    const moved = lab.run('PMX1', 'pct migrate 101 PMX2 --restart');
    expect(moved.text).toContain("volume 'vm_nvme:vm-101-disk-0' is on shared storage 'vm_nvme'\n");
    expect(moved.text).not.toContain('copied');
    lab.run('PMX2', 'pct stop 101; pct rollback 101 before; pct start 101; sleep 5');
    expect(lab.run('PMX2', 'pct exec 101 -- cat /root/note').text).toBe('one\n');
    const copied = lab.run('PMX2', 'pct clone 101 102 --full 1 --snapname before --hostname two');
    expect(copied.exitCode).toBe(0);
    expect(lab.run('PMX2', 'pct mount 102; cat /var/lib/lxc/102/rootfs/root/note').text).toContain('one\n');
  });

  it('loses no data when its node fails', () => {
    const lab = withContainer();
    lab.advance(60_000);
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.advance(60_000);
    lab.run('PMX2', 'mv /etc/pve/nodes/PMX1/lxc/101.conf /etc/pve/lxc/; pct start 101');
    lab.advance(10_000);
    expect(lab.world.guests.lostData).toEqual({});
    expect(Number(lab.run('PMX2', "pct exec 101 -- sh -c 'wc -l < /root/heartbeat'").text)).toBeGreaterThan(
      60,
    );
  });

  it('moves to local storage and back, and becomes a template', () => {
    const lab = withContainer();
    lab.run('PMX1', 'pct stop 101; pct move-volume 101 rootfs local --delete 1');
    expect(lab.run('PMX1', 'pct config 101').text).toContain('rootfs: local:101/vm-101-disk-0.raw,size=4G');
    lab.run('PMX1', 'pct move-volume 101 rootfs vm_nvme --delete 1; pct template 101; pct clone 101 102');
    expect(lab.run('PMX1', 'pct config 102').text).toContain(
      'rootfs: vm_nvme:base-101-disk-0/vm-102-disk-0,size=4G',
    );
    expect(lab.run('PMX1', 'pct destroy 101').text).toContain('is still in use by linked clones');
  });
});
