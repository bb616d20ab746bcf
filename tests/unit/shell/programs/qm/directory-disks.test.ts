/** Tests VM disks stored as raw files on the default storage `local`. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

const IMAGES = '/var/lib/vz/images/100';
const CREATE = 'qm create 100 --name web1 --scsi0 local:32 --start';

function running(scenario = 'pair'): Shell {
  const lab = openShell(scenario);
  lab.run('PMX1', CREATE);
  lab.advance(60_000);
  return lab;
}

describe('a disk on a directory storage', () => {
  it('is a sparse file that grows with what its VM writes', () => {
    const lab = openShell('pair');
    expect(lab.run('PMX1', CREATE).text).toBe(
      `Formatting '${IMAGES}/vm-100-disk-0.raw', fmt=raw size=34359738368 preallocation=off
scsi0: successfully created disk 'local:100/vm-100-disk-0.raw,size=32G'
Execute autostart
`,
    );
    const blocks = () => Number(lab.run('PMX1', `stat -c %b ${IMAGES}/vm-100-disk-0.raw`).text);
    expect(blocks()).toBe(0);
    lab.advance(60_000);
    expect(blocks() * 512).toBeGreaterThanOrEqual(2 ** 31);
    expect(lab.run('PMX1', 'pvesm list local --vmid 100').text).toMatch(
      /^local:100\/vm-100-disk-0\.raw +raw +images +34359738368 100$/m,
    );
    expect(lab.run('PMX1', `qm stop 100; qm destroy 100; ls ${IMAGES}`).text).toMatch(/No such file/);
  });

  it('has no snapshots and no replication', () => {
    const lab = running();
    expect(lab.run('PMX1', 'qm snapshot 100 s1; pvesr create-local-job 100-0 PMX2').text).toBe(
      "snapshot feature is not available\nmissing replicate feature on volume 'local:100/vm-100-disk-0.raw'\n",
    );
  });

  it('is copied in a live migration', () => {
    const lab = running();
    const moved = lab.run('PMX1', 'qm migrate 100 PMX2 --online --with-local-disks');
    expect(moved.text).toContain(
      "volume 'local:100/vm-100-disk-0.raw' is 'local:100/vm-100-disk-0.raw' on the target",
    );
    expect(moved.exitCode).toBe(0);
    expect(lab.run('PMX1', `ls ${IMAGES}`).exitCode).not.toBe(0);
    expect(lab.run('PMX2', `ls ${IMAGES}; qm status 100`).text).toBe('vm-100-disk-0.raw\nstatus: running\n');
    expect(lab.world.guests.lostData['100']).toBeUndefined();
  });

  it('is copied to another node when its VM is off', () => {
    const lab = running();
    lab.run('PMX1', 'qm stop 100');
    const { text } = lab.run('PMX1', 'qm migrate 100 PMX2');
    expect(text).toMatch(/ \d+ bytes \(\d+ MB, \d+ MiB\) copied, 1 s, \d+ MB\/s$/m);
    expect(text).toMatch(/ 34359738368 bytes \(34 GB, 32 GiB\) copied, .*\n.* successfully imported /);
    lab.run('PMX2', 'qm start 100');
    lab.advance(60_000);
    expect(lab.world.guests.answering['100']?.at(-1)).toMatchObject({ host: 'PMX2' });
    expect(lab.world.guests.lostData['100']).toBeUndefined();
  });

  it('keeps what was written when its node loses the power, and HA cannot start the VM elsewhere', () => {
    const lab = running('trio');
    lab.run('PMX1', 'ha-manager add vm:100');
    lab.advance(60_000);
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.advance(300_000);
    expect(lab.run('PMX2', 'ha-manager status').text).toMatch(/^service vm:100 \(PMX[23], error\)$/m);
    expect(lab.run('PMX2', 'explain 100').text.replace(/\s+/g, ' ')).toMatch(
      /The start on PMX[23] failed: volume 'local:100\/vm-100-disk-0\.raw' does not exist/,
    );
    const home = lab.run('PMX2', 'ls -d /etc/pve/nodes/*/qemu-server/100.conf').text.trim();
    lab.run('PMX2', 'ha-manager set vm:100 --state disabled');
    lab.fault({ kind: 'power-on', host: 'PMX1' });
    lab.advance(90_000);
    lab.run('PMX2', `ha-manager remove vm:100; mv ${home} /etc/pve/nodes/PMX1/qemu-server/`);
    lab.open('PMX1');
    expect(lab.run('PMX1', 'qm start 100; qm status 100').text).toBe('status: running\n');
    lab.advance(60_000);
    expect(lab.world.guests.lostData['100']).toBeUndefined();
  });
});
