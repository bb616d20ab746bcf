/** Tests backing up and restoring VMs and containers. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';
import { containerLab } from '../guest/container-lab.ts';

const DUMP = '/var/lib/vz/dump';

function withVm(scenario = 'pair'): Shell {
  const lab = openShell(scenario);
  lab.run('PMX1', 'qm create 100 --name web1 --scsi0 local:8 --net0 virtio,bridge=vmbr0 --start');
  lab.advance(60_000);
  return lab;
}

/** Backups of a guest on a node, as `pvesm` names them. */
function backups(lab: Shell, vmid: number, host = 'PMX1'): string[] {
  const { text } = lab.run(host, `pvesm list local --vmid ${vmid} --content backup`);
  return text.match(/^local:backup\S+/gm) ?? [];
}

function normalised(text: string): string {
  return text
    .replace(/\d{4}([-_])\d\d\1\d\d[- ]\d\d[:_]\d\d[:_]\d\d/g, 'TIME')
    .replace(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/, 'TASK');
}

describe('vzdump of a VM', () => {
  it('backs up a running VM and prints its progress', () => {
    const lab = withVm();
    const { text, exitCode } = lab.run('PMX1', 'vzdump 100 --compress zstd');
    expect(exitCode).toBe(0);
    expect(normalised(text)).toBe(`INFO: starting new backup job: vzdump 100 --compress zstd
INFO: Starting Backup of VM 100 (qemu)
INFO: Backup started at TIME
INFO: status = running
INFO: VM Name: web1
INFO: include disk 'scsi0' 'local:100/vm-100-disk-0.raw' 8G
INFO: backup mode: snapshot
INFO: ionice priority: 7
INFO: creating vzdump archive '${DUMP}/vzdump-qemu-100-TIME.vma.zst'
INFO: skipping guest filesystem freeze - disabled in VM options
INFO: starting backup via QMP command
INFO: started backup task 'TASK'
INFO: resuming VM again
INFO:  25% (2.0 GiB of 8.0 GiB) in 3s, read: 682.7 MiB/s, write: 170.7 MiB/s
INFO:  50% (4.0 GiB of 8.0 GiB) in 6s, read: 682.7 MiB/s, write: 170.7 MiB/s
INFO:  75% (6.0 GiB of 8.0 GiB) in 9s, read: 682.7 MiB/s, write: 170.7 MiB/s
INFO: 100% (8.0 GiB of 8.0 GiB) in 12s, read: 682.7 MiB/s, write: 170.7 MiB/s
INFO: backup is sparse: 6.00 GiB (74%) total zero data
INFO: transferred 8.00 GiB in 12 seconds (682.7 MiB/s)
INFO: archive file size: 2.00GB
INFO: Finished Backup of VM 100 (00:00:12)
INFO: Backup finished at TIME
INFO: Backup job finished successfully
INFO: notified via target \`mail-to-root\`
`);
    expect(lab.world.guests.answering['100']).toHaveLength(1);
    expect(lab.run('PMX1', 'pvenode task list --typefilter vzdump | grep -c OK; qm config 100').text).toMatch(
      /^1\n(?![\s\S]*lock:)/,
    );
    const [id = ''] = backups(lab, 100);
    expect(lab.run('PMX1', `pvesm extractconfig ${id} | tail -n2; pvesm free ${id}; ls ${DUMP}`).text).toBe(
      `#qmdump#map:scsi0:drive-scsi0:local:raw:\n\nRemoved volume '${id}'\n`,
    );
  });

  it('stops the VM in stop mode, and starts it again', () => {
    const lab = withVm();
    const { text } = lab.run('PMX1', 'vzdump 100 --mode stop');
    expect(text).toMatch(/stopping virtual guest\n[\s\S]*resuming VM again after \d+ seconds\n/);
    lab.advance(60_000);
    expect(lab.world.guests.answering['100']).toHaveLength(2);
  });

  it('refuses stop mode for a VM that HA keeps running', () => {
    const lab = withVm('trio');
    lab.run('PMX1', 'ha-manager add vm:100');
    const { text, exitCode } = lab.run('PMX1', 'vzdump 100 --mode stop');
    expect(text).toContain(
      'ERROR: Backup of VM 100 failed - Cannot execute a backup with stop mode on a HA managed and enabled Service. Use snapshot mode or disable the Service.\n',
    );
    expect(exitCode).toBe(255);
    expect(lab.world.guests.answering['100']).toHaveLength(1);
    expect(lab.run('PMX1', 'vzdump 100; ha-manager set vm:100 --state ignored').exitCode).toBe(0);
    expect(lab.run('PMX1', 'vzdump 100 --mode stop').exitCode).toBe(0);
  });

  it('reports a failed backup and continues with the next guest', () => {
    const lab = withVm();
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    expect(outputOf('vzdump')).toContain('vmid: property is missing\nvzdump {<vmid>} [OPTIONS]\n');
    outputOf('head -c 1M /dev/urandom > /root/spare; cat /dev/zero > /root/big; rm /root/spare');
    const failed = lab.run('PMX1', 'vzdump 999 100');
    expect(failed.text).toMatch(/ERROR: Backup of VM 999 failed - unable to find VM '999'\n/);
    expect(failed.text).toMatch(/ERROR: Backup of VM 100 failed - .*No space left on device\n/);
    expect(failed.text).toMatch(/INFO: Backup job finished with errors\n[\s\S]*job errors\n$/);
    expect(failed.exitCode).toBe(255);
    expect(backups(lab, 100)).toEqual([]);
    expect(lab.run('PMX2', 'vzdump 100')).toMatchObject({ text: '', exitCode: 0 });
    expect(lab.run('PMX2', 'vzdump --all').text).toContain('INFO: skip external VMs: 100\n');
  });
});

describe('qmrestore', () => {
  it('restores a copied backup on a surviving node, with the data up to the backup', () => {
    const lab = withVm('trio');
    lab.run('PMX1', 'vzdump 100');
    const [id = ''] = backups(lab, 100);
    const file = id.replace('local:backup', DUMP);
    lab.run('PMX2', `ssh PMX1 cat ${file} > ${file}`);
    lab.advance(60_000);
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.advance(10_000);
    expect(lab.run('PMX2', `qmrestore ${id} 100`).text).toBe(
      "unable to restore VM 100 - VM 100 already exists on node 'PMX1'\n",
    );
    const { text } = lab.run('PMX2', `qmrestore ${id} 200 --unique --start`);
    expect(text).toMatch(/^restore vma archive: vma extract -v -r \S+ \S+\.vma \S+\n/);
    expect(text).toContain("new volume ID is 'local:200/vm-200-disk-0.raw'\n");
    expect(text).toMatch(
      /progress 100% \(read 8589934592 bytes, duration \d+ sec\)\ntotal bytes read 8589934592,/,
    );
    lab.advance(60_000);
    expect(lab.world.guests.answering['200']?.at(-1)).toMatchObject({ host: 'PMX2' });
    const macOf = (host: string, vmid: number) =>
      /BC:24:11[^,]+/.exec(lab.run('PMX2', `cat /etc/pve/nodes/${host}/qemu-server/${vmid}.conf`).text)?.[0];
    expect(macOf('PMX2', 200)).not.toBe(macOf('PMX1', 100));
  });

  it('overwrites a stopped VM, losing the writes since the backup', () => {
    const lab = withVm();
    lab.run('PMX1', 'vzdump 100');
    const [id = ''] = backups(lab, 100);
    lab.advance(600_000);
    expect(lab.run('PMX1', `qmrestore ${id} 100 --force`).text).toContain('vm is running\n');
    lab.run('PMX1', `qm stop 100; qmrestore ${id} 100 --force; qm start 100`);
    lab.advance(60_000);
    const [lost] = lab.world.guests.lostData['100'] ?? [];
    expect((lost?.untilMs ?? 0) - (lost?.fromMs ?? 0)).toBeGreaterThan(600_000);
    expect(lab.run('PMX1', 'ls /var/lib/vz/images/100').text).toBe('vm-100-disk-0.raw\n');
    expect(lab.run('PMX1', `qmrestore ${DUMP}/nothing 300`).text).toBe(
      `can't find archive file '${DUMP}/nothing'\n`,
    );
  });

  it('leaves disks alone that are not in the backup', () => {
    const lab = openShell('pair');
    lab.run('PMX1', 'qm create 100 --name web1 --scsi0 local:1 --scsi2 local:2,backup=0; vzdump 100');
    const [id = ''] = backups(lab, 100);
    lab.run('PMX1', 'qm set 100 --scsi1 local:1');
    const before = lab.run('PMX1', "qm config 100 | grep -E '^(smbios1|vmgenid)'").text.split('\n');
    expect(lab.run('PMX1', `qmrestore ${id} 100 --force | tail -n 3`).text).toBe(`rescan volumes...
VM 100 add unreferenced volume 'local:100/vm-100-disk-1.raw' as 'unused0' to config
VM 100 add unreferenced volume 'local:100/vm-100-disk-2.raw' as 'unused1' to config
`);
    const { text } = lab.run('PMX1', 'cat /etc/pve/qemu-server/100.conf');
    expect(text).toMatch(/^#scsi2%3A local%3A100\/vm-100-disk-1.raw,backup=0,size=2G\n(?![\s\S]*scsi[12]:)/);
    expect(text).toContain(`${before[0]}\n`);
    expect(text).not.toContain(`${before[1]}\n`);
  });
});

describe('a restore that runs out of space', () => {
  it('has already removed the guest that it was to overwrite', () => {
    const lab = withVm();
    const outputOf = (line: string) => lab.run('PMX1', line).text;
    outputOf('vzdump 100; pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst; vzdump 101');
    outputOf('qm create 200 --name mail1 --scsi0 local:8');
    const [[vm], [container]] = [backups(lab, 100), backups(lab, 101)];
    const [, freeKib] = /(\d+) +\d+% \/\n/.exec(outputOf('df /')) ?? [];
    outputOf(`head -c ${Number(freeKib) - 100_000}K /dev/urandom > /root/big`);
    expect(outputOf(`qmrestore ${vm} 200 --force`)).toContain(
      "temporary volume 'local:200/vm-200-disk-0.raw' successfully removed\n",
    );
    expect(outputOf('qm config 200')).toBe('memory: 128\n');
    expect(outputOf(`pct restore 101 ${container} --force`)).toMatch(/No space left on device\n$/);
    expect(outputOf('pct list; ls /var/lib/vz/images')).toBe('100\n');
  });
});

describe('vzdump and restore of a container', () => {
  it('archives a snapshot if the storage supports snapshots', () => {
    const lab = containerLab();
    lab.create('--hostname dns1 --start 1 --mp0 vmdata:1,mp=/srv,backup=1 --mp1 vmdata:1,mp=/tmp/x');
    lab.run('PMX1', "pct exec 101 -- sh -c 'echo one > /srv/a; echo two > /tmp/x/b'");
    expect(normalised(lab.run('PMX1', 'vzdump 101').text)).toContain(`INFO: CT Name: dns1
INFO: including mount point rootfs ('/') in backup
INFO: including mount point mp0 ('/srv') in backup
INFO: excluding volume mount point mp1 ('/tmp/x') from backup (disabled)
INFO: backup mode: snapshot
INFO: ionice priority: 7
INFO: create storage snapshot 'vzdump'
INFO: creating vzdump archive '${DUMP}/vzdump-lxc-101-TIME.tar'
`);
    expect(lab.run('PMX1', 'zfs list -Ht snapshot').text).toBe('');
    const [id = ''] = backups(lab, 101);
    expect(lab.run('PMX1', `pct restore 101 ${id} --force`).text).toBe("can't overwrite running container\n");
    expect(lab.run('PMX1', `pct restore 102 ${id} --storage vmdata --start 1`).text).toMatch(
      /^recovering backed-up .*\nrestoring .*\nextracting archive .*\nTotal bytes read: .*\nmerging backed-up and given configuration\.\.\n$/,
    );
    expect(
      lab.run('PMX1', 'pct exec 102 -- cat /srv/a /etc/hostname; pct config 102 | grep -c mp1').text,
    ).toBe('one\ndns1\n0\n');
  });

  it('falls back to suspend mode on a directory storage', () => {
    const lab = openShell('pair');
    lab.run(
      'PMX1',
      'pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --hostname dns1 --start 1',
    );
    lab.advance(10_000);
    expect(lab.run('PMX1', 'vzdump 101').text).toMatch(
      /mode failure - some volumes do not support snapshots\nINFO: trying 'suspend' mode instead\nINFO: backup mode: suspend\n/,
    );
    const [id = ''] = backups(lab, 101);
    lab.run('PMX1', `pct stop 101; pct destroy 101; pct restore 101 ${id} --start 1`);
    lab.advance(10_000);
    expect(lab.run('PMX1', 'pct exec 101 -- hostname; pct list | grep -c running').text).toBe('dns1\n1\n');
    // The new volume is allocated before the old one is removed.
    lab.run('PMX1', `pct stop 101; pct restore 101 ${id} --force`);
    expect(lab.run('PMX1', 'ls /var/lib/vz/images/101').text).toBe('vm-101-disk-1.raw\n');
  });
});
