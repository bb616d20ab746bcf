import { describe, expect, it } from 'vitest';
import { vmLab } from './vm-lab.ts';

const CREATE = 'qm create 100 --name web1 --memory 2048 --scsi0 local-zfs:32 --net0 virtio,bridge=vmbr0';

function running() {
  const lab = vmLab();
  lab.run('PMX1', `${CREATE} --start`);
  return lab;
}

describe('qm set --digest', () => {
  it('rejects a change if the config has been modified meanwhile', () => {
    const lab = running();
    lab.run('PMX1', 'sum=$(sha1sum /etc/pve/qemu-server/100.conf | cut -d " " -f 1)');
    expect(
      lab.run('PMX1', 'pvesh get /nodes/localhost/qemu/100/config --output-format json | grep -c $sum').text,
    ).toBe('1\n');
    expect(lab.run('PMX1', 'qm set 100 --digest $sum --name web2').text).toBe('update VM 100: -name web2\n');
    expect(lab.run('PMX1', 'qm set 100 --digest $sum --name web3').text).toBe(
      'checksum mismatch (file change by other user?)\n',
    );
    expect(lab.run('PMX1', 'qm config 100 | grep ^name').text).toBe('name: web2\n');
  });
});

describe('changes of a running VM', () => {
  it('to memory and cores stay pending until its next start', () => {
    const lab = running();
    expect(lab.run('PMX1', 'qm set 100 --memory 4096 --cores 4 --name web2').text).toBe(
      'update VM 100: -cores 4 -memory 4096 -name web2\n',
    );
    const waiting = 'new cores: 4\ncur memory: 2048\nnew memory: 4096\n';
    expect(lab.run('PMX1', 'qm pending 100 | grep -E "cores|memory|name"').text).toBe(
      `${waiting}cur name: web2\n`,
    );
    expect(lab.run('PMX1', 'qm config 100 | grep memory; qm config 100 --current | grep memory').text).toBe(
      'memory: 4096\nmemory: 2048\n',
    );
    expect(lab.run('PMX1', 'grep -A 2 PENDING /etc/pve/qemu-server/100.conf').text).toBe(
      '[PENDING]\ncores: 4\nmemory: 4096\n',
    );
    lab.run('PMX1', 'qm reboot 100 --timeout 0; qm stop 100; qm start 100');
    expect(lab.run('PMX1', 'qm pending 100 | grep -E "cores|memory"').text).toBe(
      'cur cores: 4\ncur memory: 4096\n',
    );
  });

  it('stay pending after a snapshot, and are discarded by a rollback', () => {
    const lab = running();
    lab.run('PMX1', 'qm set 100 --memory 4096; qm snapshot 100 before');
    expect(lab.run('PMX1', 'qm pending 100').text).toContain('new memory: 4096\n');
    lab.run('PMX1', 'qm rollback 100 before');
    expect(lab.run('PMX1', 'qm pending 100').text).not.toContain('new ');
    expect(lab.run('PMX1', 'qm config 100').text).toContain('memory: 2048\n');
  });

  it('to disks and NICs are hot-plugged, except for the boot disk', () => {
    const lab = running();
    lab.run('PMX1', 'qm set 100 --scsi1 local-zfs:8 --net1 virtio,bridge=vmbr0');
    expect(lab.run('PMX1', 'qm pending 100').text).not.toContain('new ');
    lab.run('PMX1', 'qm set 100 --delete scsi1,net1');
    expect(lab.run('PMX1', 'qm config 100 | grep -E "scsi1|net1|unused"').text).toBe(
      'unused0: local-zfs:vm-100-disk-1\n',
    );
    expect(lab.run('PMX1', 'qm set 100 --delete scsi0').text).toBe(
      "update VM 100: -delete scsi0\n400 Parameter verification failed.\nscsi0: hotplug problem - can't unplug bootdisk 'scsi0'\nqm set <vmid> [OPTIONS]\n",
    );
    expect(lab.run('PMX1', 'qm pending 100 | grep scsi0').text).toContain('del scsi0: ');
    lab.run('PMX1', 'qm stop 100; qm start 100');
    expect(lab.run('PMX1', 'qm config 100 --current').text).toContain('unused1: local-zfs:vm-100-disk-0\n');
  });
});

describe('changes of a stopped VM', () => {
  it('apply at once, and keep a detached volume as unused', () => {
    const lab = vmLab();
    lab.run('PMX1', `${CREATE}; qm set 100 --delete scsi0`);
    expect(lab.run('PMX1', 'qm config 100 | grep -E "boot|disk"').text).toBe(
      'boot: order=net0\nunused0: local-zfs:vm-100-disk-0\n',
    );
    lab.run('PMX1', 'qm set 100 --scsi0 local-zfs:vm-100-disk-0 --boot order=scsi0');
    expect(lab.run('PMX1', 'qm config 100 | grep -E "boot|disk"').text).toBe(
      'boot: order=scsi0\nscsi0: local-zfs:vm-100-disk-0,size=32G\n',
    );
    lab.run('PMX1', 'qm set 100 --delete scsi0 --force');
    expect(lab.run('PMX1', 'pvesm list local-zfs').text).not.toContain('vm-100');
  });

  it('are rejected if they are invalid', () => {
    const lab = vmLab();
    lab.run('PMX1', `${CREATE}; qm snapshot 100 before; qm set 100 --delete scsi0`);
    const bad = '400 Parameter verification failed.\n';
    const usage = 'qm set <vmid> [OPTIONS]\n';
    const qmSet = (args: string) => lab.run('PMX1', `qm set 100 ${args}`).text.replace(/^update VM.*\n/, '');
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
    lab.run('PMX1', 'qm set 100 --protection 1');
    expect(qmSet('--delete unused0')).toBe(
      "can't remove unused disk 'local-zfs:vm-100-disk-0' - protection mode enabled\n",
    );
    expect(lab.run('PMX1', 'qm destroy 100').text).toBe("can't remove VM 100 - protection mode enabled\n");
  });

  it('are rejected while the VM is locked', () => {
    const lab = vmLab();
    lab.run('PMX1', `${CREATE}; echo 'lock: backup' >> /etc/pve/qemu-server/100.conf`);
    for (const line of ['set 100 --memory 64', 'start 100', 'disk resize 100 scsi0 +1G', 'destroy 100'])
      expect(lab.run('PMX1', `qm ${line}`).text, line).toBe('VM is locked (backup)\n');
    expect(lab.run('PMX1', 'qm unlock 100; qm start 100; qm status 100').text).toBe('status: running\n');
  });

  it('cannot destroy a VM with a replication job without --purge', () => {
    const lab = vmLab();
    lab.run('PMX1', `${CREATE}; pvesr create-local-job 100-0 PMX2`);
    expect(lab.run('PMX1', 'qm destroy 100').text).toBe(
      "There is a replication job '100-0' for guest '100' - Please remove that first.\n",
    );
    expect(lab.run('PMX1', 'qm destroy 100 --purge').text).toBe(
      'purging VM 100 from related configurations..\n',
    );
    expect(lab.run('PMX1', 'pvesr list').text).not.toContain('100-0');
  });
});

describe('qm reset', () => {
  it('reboots a running VM within the same process', () => {
    const lab = running();
    const process = () => lab.world.guests.running.PMX1?.['100'];
    lab.advance(60_000);
    const before = process()?.pid;
    expect(process()?.phase).toBe('up');
    expect(lab.run('PMX1', 'qm reset 100').text).toBe('');
    expect(process()).toMatchObject({ pid: before, phase: 'booting' });
    lab.advance(30_000);
    lab.run('PMX1', 'qm reset 100');
    lab.advance(30_000);
    expect(process()?.phase).toBe('booting');
    lab.advance(30_000);
    expect(process()?.phase).toBe('up');
  });

  it('is refused for a stopped VM, as are suspend and resume', () => {
    const lab = vmLab();
    lab.run('PMX1', CREATE);
    expect(lab.run('PMX1', 'qm reset 100; qm suspend 100; qm resume 100').text).toBe(
      'VM 100 not running\n'.repeat(3),
    );
  });
});

describe('qm suspend', () => {
  it('pauses a VM until it is resumed, so that it does not answer clients', () => {
    const lab = running();
    lab.advance(60_000);
    const spans = () => lab.world.guests.answering['100'] ?? [];
    expect(lab.run('PMX1', 'qm suspend 100; qm suspend 100').text).toBe('');
    expect(
      lab.run('PMX1', 'qm status 100; qm list | grep -c running; qm list --full | grep -c paused').text,
    ).toBe('status: paused\n1\n1\n');
    expect(spans().at(-1)?.untilAtMs).toBe(lab.world.kernel.nowMs);
    expect(lab.run('PMX1', 'explain 100').text).toContain('VM 100 has been paused on PMX1.');
    expect(lab.run('PMX1', 'qm shutdown 100').text).toBe('VM is paused - cannot shutdown\n');
    lab.advance(10_000);
    expect(lab.run('PMX1', 'qm resume 100; qm status 100').text).toBe('status: running\n');
    expect(spans()).toHaveLength(2);
    expect(spans().at(-1)?.untilAtMs).toBeUndefined();
  });

  it('also pauses a boot, and a forced shutdown stops the paused VM', () => {
    const lab = running();
    lab.run('PMX1', 'qm suspend 100');
    lab.advance(60_000);
    expect(lab.world.guests.running.PMX1?.['100']?.phase).toBe('booting');
    expect(lab.run('PMX1', 'qm shutdown 100 --forceStop 1; qm status 100').text).toBe(
      'VM is paused - stop instead of shutdown\nstatus: stopped\n',
    );
  });

  it('keeps the VM paused across a migration', () => {
    const lab = running();
    lab.advance(60_000);
    lab.run('PMX2', 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
    lab.run('PMX1', 'qm suspend 100; qm migrate 100 PMX2 --online --with-local-disks');
    expect(lab.run('PMX2', 'qm status 100').text).toBe('status: paused\n');
    expect(lab.world.guests.answering['100']).toHaveLength(1);
    lab.run('PMX2', 'qm resume 100');
    expect(lab.world.guests.answering['100']?.at(-1)).toMatchObject({ host: 'PMX2' });
  });
});

describe('qm guest cmd', () => {
  it('reaches the agent once the VM is up', () => {
    const lab = vmLab();
    lab.run('PMX1', 'qm create 100 --name web1 --agent 1');
    expect(lab.run('PMX1', 'qm guest cmd 100 ping').text).toBe('VM 100 is not running\n');
    lab.run('PMX1', 'qm start 100');
    expect(lab.run('PMX1', 'qm agent 100 ping').text).toBe('QEMU guest agent is not running\n');
    lab.advance(60_000);
    expect(lab.run('PMX1', 'qm agent 100 ping')).toMatchObject({ text: '', exitCode: 0 });
    expect(lab.run('PMX1', 'qm guest cmd 100 get-host-name').text).toBe('{\n   "host-name" : "web1"\n}\n');
    lab.run('PMX1', 'qm create 101');
    expect(lab.run('PMX1', 'qm guest cmd 101 ping').text).toBe('No QEMU guest agent configured\n');
  });
});
