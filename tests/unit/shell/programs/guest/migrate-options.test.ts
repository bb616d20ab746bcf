/** Tests the options of `qm migrate`. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';

/** VM 100 runs on PMX1; both nodes have two pools as storages. */
function lab(): { readonly migrate: (options: string) => string; readonly console: Shell } {
  const console = openShell('pair');
  for (const host of ['PMX1', 'PMX2']) {
    console.run(host, [
      'zpool create tank /dev/disk/by-id/nvme-A',
      'zpool create other /dev/disk/by-id/nvme-B',
    ]);
  }
  console.run('PMX1', [
    'pvesm add zfspool tank --pool tank --sparse 1; pvesm add zfspool other --pool other --sparse 1',
    'qm create 100 --memory 2048 --scsi0 tank:1 --start',
  ]);
  const migrate = (options: string) =>
    console.run('PMX1', `qm migrate 100 PMX2 --online --with-local-disks ${options}`).text;
  return { migrate, console };
}

describe('qm migrate', () => {
  it('uses a dedicated network, no SSH tunnel and a bandwidth limit when asked', () => {
    const { migrate } = lab();
    const output = migrate('--migration_network 10.10.10.0/24 --migration_type insecure --bwlimit 102400');
    for (const line of [
      'use dedicated network address for sending migration traffic (10.10.10.12)',
      "starting migration of VM 100 to node 'PMX2' (10.10.10.12)",
      'start migration to nbd:10.10.10.12:60001:exportname=drive-scsi0',
      'starting online/live migration on tcp:10.10.10.12:60000',
      'migration speed limit: 100.0 MiB/s',
      'transferred 100.0 MiB of 1.0 GiB (9.77%) in 1s',
    ])
      expect(output).toContain(line);
  });

  it('takes the migration type and network from datacenter.cfg', () => {
    const { console, migrate } = lab();
    console.run('PMX1', "echo 'migration: insecure,network=10.10.10.0/24' >> /etc/pve/datacenter.cfg");
    expect(migrate('')).toContain('starting online/live migration on tcp:10.10.10.12:60000\n');
  });

  it('moves the disks to another storage with --targetstorage', () => {
    const { console, migrate } = lab();
    expect(migrate('--targetstorage other')).toContain(
      "volume 'tank:vm-100-disk-0' is 'other:vm-100-disk-0' on the target\n",
    );
    expect(console.run('PMX2', 'qm config 100 | grep ^scsi0').text).toBe(
      'scsi0: other:vm-100-disk-0,size=1G\n',
    );
    expect(console.run('PMX1', 'pvesm list tank').text).not.toContain('vm-100');
  });

  it.each([
    ['tank:other', 'other', 'spare'],
    ['tank:other,spare:tank', 'other', 'tank'],
    ["'spare:tank;other'", 'other', 'tank'],
    ['local:other', 'tank', 'spare'],
    ['1', 'tank', 'spare'],
  ])('sends each disk where --targetstorage %s says', (map, first, second) => {
    const { console, migrate } = lab();
    console.run('PMX2', 'zfs create tank/spare');
    console.run('PMX1', 'zfs create tank/spare; pvesm add zfspool spare --pool tank/spare');
    console.run('PMX1', 'qm set 100 --scsi1 spare:1');
    expect(migrate(`--targetstorage ${map}`)).toContain('migration finished successfully');
    const disks = console.run('PMX2', 'qm config 100').text.match(/(?<=^scsi\d: )\w+/gm);
    expect(disks).toEqual([first, second]);
  });

  it.each([
    ['--targetstorage tank:nowhere', "storage 'nowhere' does not exist"],
    ['--targetstorage local:nowhere', "storage 'nowhere' does not exist"],
    ['--targetstorage tank:other,tank:tank', "duplicate mapping for source 'tank'"],
    ['--targetstorage tank,other', 'default target ID can only be provided once'],
    ['--migration_network 10.99.0.0/16', "no IP address configured on local node for network '10.99.0.0/16'"],
    ['--migration_type fast', "value 'fast' does not have a value in the enumeration 'secure, insecure'"],
    ['--targetstorage nowhere', "storage 'nowhere' does not exist"],
  ])('refuses %s', (options, text) => expect(lab().migrate(options)).toContain(text));
});
