import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

const CREATE = 'qm create 100 --name web1 --memory 2048 --scsi0 local-zfs:32 --net0 virtio,bridge=vmbr0';

function running() {
  const lab = vmLab();
  lab.text(`${CREATE} --start`);
  return lab;
}

describe('qm set --digest', () => {
  it('rejects a change if the config has been modified meanwhile', () => {
    const { text } = running();
    text('sum=$(sha1sum /etc/pve/qemu-server/100.conf | cut -d " " -f 1)');
    expect(text('pvesh get /nodes/localhost/qemu/100/config --output-format json | grep -c $sum')).toBe(
      '1\n',
    );
    expect(text('qm set 100 --digest $sum --name web2')).toBe('update VM 100: -name web2\n');
    expect(text('qm set 100 --digest $sum --name web3')).toBe(
      'checksum mismatch (file change by other user?)\n',
    );
    expect(text('qm config 100 | grep ^name')).toBe('name: web2\n');
  });
});

describe('changes of a running VM', () => {
  it('to memory and cores stay pending until its next start', () => {
    const { text } = running();
    expect(text('qm set 100 --memory 4096 --cores 4 --name web2')).toBe(
      'update VM 100: -cores 4 -memory 4096 -name web2\n',
    );
    const waiting = 'new cores: 4\ncur memory: 2048\nnew memory: 4096\n';
    expect(text('qm pending 100 | grep -E "cores|memory|name"')).toBe(`${waiting}cur name: web2\n`);
    expect(text('qm config 100 | grep memory; qm config 100 --current | grep memory')).toBe(
      'memory: 4096\nmemory: 2048\n',
    );
    expect(text('grep -A 2 PENDING /etc/pve/qemu-server/100.conf')).toBe(
      '[PENDING]\ncores: 4\nmemory: 4096\n',
    );
    text('qm reboot 100 --timeout 0; qm stop 100; qm start 100');
    expect(text('qm pending 100 | grep -E "cores|memory"')).toBe('cur cores: 4\ncur memory: 4096\n');
  });

  it('stay pending after a snapshot, and are discarded by a rollback', () => {
    const { text } = running();
    text('qm set 100 --memory 4096; qm snapshot 100 before');
    expect(text('qm pending 100')).toContain('new memory: 4096\n');
    text('qm rollback 100 before');
    expect(text('qm pending 100')).not.toContain('new ');
    expect(text('qm config 100')).toContain('memory: 2048\n');
  });

  it('to disks and NICs are hot-plugged, except for the boot disk', () => {
    const { text } = running();
    text('qm set 100 --scsi1 local-zfs:8 --net1 virtio,bridge=vmbr0');
    expect(text('qm pending 100')).not.toContain('new ');
    text('qm set 100 --delete scsi1,net1');
    expect(text('qm config 100 | grep -E "scsi1|net1|unused"')).toBe('unused0: local-zfs:vm-100-disk-1\n');
    expect(text('qm set 100 --delete scsi0')).toBe(
      "update VM 100: -delete scsi0\n400 Parameter verification failed.\nscsi0: hotplug problem - can't unplug bootdisk 'scsi0'\nqm set <vmid> [OPTIONS]\n",
    );
    expect(text('qm pending 100 | grep scsi0')).toContain('del scsi0: ');
    text('qm stop 100; qm start 100');
    expect(text('qm config 100 --current')).toContain('unused1: local-zfs:vm-100-disk-0\n');
  });
});

describe('changes of a stopped VM', () => {
  it('apply at once, and keep a detached volume as unused', () => {
    const { text } = vmLab();
    text(`${CREATE}; qm set 100 --delete scsi0`);
    expect(text('qm config 100 | grep -E "boot|disk"')).toBe(
      'boot: order=net0\nunused0: local-zfs:vm-100-disk-0\n',
    );
    text('qm set 100 --scsi0 local-zfs:vm-100-disk-0 --boot order=scsi0');
    expect(text('qm config 100 | grep -E "boot|disk"')).toBe(
      'boot: order=scsi0\nscsi0: local-zfs:vm-100-disk-0,size=32G\n',
    );
    text('qm set 100 --delete scsi0 --force');
    expect(text('pvesm list local-zfs')).not.toContain('vm-100');
  });

  it('are rejected if they are invalid', () => {
    const { text } = vmLab();
    text(`${CREATE}; qm snapshot 100 before; qm set 100 --delete scsi0`);
    const bad = '400 Parameter verification failed.\n';
    const usage = 'qm set <vmid> [OPTIONS]\n';
    const qmSet = (args: string) => text(`qm set 100 ${args}`).replace(/^update VM.*\n/, '');
    expect(qmSet('--boot order=scsi5')).toBe("invalid bootorder: device 'scsi5' does not exist'\n");
    expect(qmSet('--name a --delete name')).toBe(
      `${bad}delete: you can't use '-name' and -delete name' at the same time\n${usage}`,
    );
    expect(qmSet('--delete unused0')).toBe(
      "unable to delete 'local-zfs:vm-100-disk-0' - volume is still in use (snapshot?)\n",
    );
    expect(qmSet('--ostype win95')).toContain(
      "ostype: value 'win95' does not have a value in the enumeration",
    );
    expect(qmSet('--hostpci0 01:00')).toBe(`${bad}hostpci0: not simulated yet\n${usage}`);
    text('qm set 100 --protection 1');
    expect(qmSet('--delete unused0')).toBe(
      "can't remove unused disk 'local-zfs:vm-100-disk-0' - protection mode enabled\n",
    );
    expect(text('qm destroy 100')).toBe("can't remove VM 100 - protection mode enabled\n");
  });

  it('are rejected while the VM is locked', () => {
    const { text } = vmLab();
    text(`${CREATE}; echo 'lock: backup' >> /etc/pve/qemu-server/100.conf`);
    for (const line of ['set 100 --memory 64', 'start 100', 'disk resize 100 scsi0 +1G', 'destroy 100'])
      expect(text(`qm ${line}`), line).toBe('VM is locked (backup)\n');
    expect(text('qm unlock 100; qm start 100; qm status 100')).toBe('status: running\n');
  });

  it('cannot destroy a VM with a replication job without --purge', () => {
    const { text } = vmLab();
    text(`${CREATE}; pvesr create-local-job 100-0 PMX2`);
    expect(text('qm destroy 100')).toBe(
      "There is a replication job '100-0' for guest '100' - Please remove that first.\n",
    );
    expect(text('qm destroy 100 --purge')).toBe('purging VM 100 from related configurations..\n');
    expect(text('pvesr list')).not.toContain('100-0');
  });
});

describe('qm reset', () => {
  it('reboots a running VM within the same process', () => {
    const { text, lab } = running();
    const process = () => lab.world.guests.running.PMX1?.['100'];
    lab.advance(60_000);
    const before = process()?.pid;
    expect(process()?.phase).toBe('up');
    expect(text('qm reset 100')).toBe('');
    expect(process()).toMatchObject({ pid: before, phase: 'booting' });
    lab.advance(30_000);
    text('qm reset 100');
    lab.advance(30_000);
    expect(process()?.phase).toBe('booting');
    lab.advance(30_000);
    expect(process()?.phase).toBe('up');
  });

  it('is refused for a stopped VM, as are suspend and resume', () => {
    const { text } = vmLab();
    text(CREATE);
    expect(text('qm reset 100; qm suspend 100; qm resume 100')).toBe('VM 100 not running\n'.repeat(3));
  });
});

describe('qm suspend', () => {
  it('pauses a VM until it is resumed, so that it does not answer clients', () => {
    const { text, lab } = running();
    lab.advance(60_000);
    const spans = () => lab.world.guests.answering['100'] ?? [];
    expect(text('qm suspend 100; qm suspend 100')).toBe('');
    expect(text('qm status 100; qm list | grep -c running; qm list --full | grep -c paused')).toBe(
      'status: paused\n1\n1\n',
    );
    expect(spans().at(-1)?.untilAtMs).toBe(lab.world.kernel.nowMs);
    expect(text('explain 100')).toContain('VM 100 has been paused on PMX1.');
    expect(text('qm shutdown 100')).toBe('VM is paused - cannot shutdown\n');
    lab.advance(10_000);
    expect(text('qm resume 100; qm status 100')).toBe('status: running\n');
    expect(spans()).toHaveLength(2);
    expect(spans().at(-1)?.untilAtMs).toBeUndefined();
  });

  it('also pauses a boot, and a forced shutdown stops the paused VM', () => {
    const { text, lab } = running();
    text('qm suspend 100');
    lab.advance(60_000);
    expect(lab.world.guests.running.PMX1?.['100']?.phase).toBe('booting');
    expect(text('qm shutdown 100 --forceStop 1; qm status 100')).toBe(
      'VM is paused - stop instead of shutdown\nstatus: stopped\n',
    );
  });

  it('keeps the VM paused across a migration', () => {
    const { text, lab } = running();
    lab.advance(60_000);
    lab.run('PMX2', 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
    text('qm suspend 100; qm migrate 100 PMX2 --online --with-local-disks');
    expect(text('qm status 100', 'PMX2')).toBe('status: paused\n');
    expect(lab.world.guests.answering['100']).toHaveLength(1);
    lab.run('PMX2', 'qm resume 100');
    expect(lab.world.guests.answering['100']?.at(-1)).toMatchObject({ host: 'PMX2' });
  });
});

describe('qm guest cmd', () => {
  it('reaches the agent once the VM is up', () => {
    const { run, text, lab } = vmLab();
    run('qm create 100 --name web1 --agent 1');
    expect(text('qm guest cmd 100 ping')).toBe('VM 100 is not running\n');
    run('qm start 100');
    expect(text('qm agent 100 ping')).toBe('QEMU guest agent is not running\n');
    lab.advance(60_000);
    expect(run('qm agent 100 ping')).toMatchObject({ text: '', exitCode: 0 });
    expect(text('qm guest cmd 100 get-host-name')).toBe('{\n   "host-name" : "web1"\n}\n');
    run('qm create 101');
    expect(text('qm guest cmd 101 ping')).toBe('No QEMU guest agent configured\n');
  });
});
