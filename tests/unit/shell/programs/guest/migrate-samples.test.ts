/** Compares a live migration's log with the sample in the command reference, on the release that the sample is from. */
import { describe, expect, it } from 'vitest';
import type { PveRelease } from '#simulator/os/pve-releases.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { openShell } from '../../../support/shell.ts';
import { normalizeMigrationLog } from './migration-log.ts';

const SAMPLE = `2022-11-22 10:31:00 starting migration of VM 100 to node 'pve2' (192.168.1.12)
2022-11-22 10:31:00 found local, replicated disk 'local-zfs:vm-100-disk-0' (in current VM config)
2022-11-22 10:31:00 scsi0: start tracking writes using block-dirty-bitmap 'repl_scsi0'
2022-11-22 10:31:00 replicating disk images
2022-11-22 10:31:00 start replication job
2022-11-22 10:31:00 guest => VM 100, running => 12345
2022-11-22 10:31:00 volumes => local-zfs:vm-100-disk-0
2022-11-22 10:31:01 freeze guest filesystem
2022-11-22 10:31:01 create snapshot '__replicate_100-0_1669109460__' on local-zfs:vm-100-disk-0
2022-11-22 10:31:01 thaw guest filesystem
2022-11-22 10:31:01 using secure transmission, rate limit: none
2022-11-22 10:31:01 incremental sync 'local-zfs:vm-100-disk-0' (__replicate_100-0_1669109402__ => __replicate_100-0_1669109460__)
2022-11-22 10:31:02 send from @__replicate_100-0_1669109402__ to rpool/data/vm-100-disk-0@__replicate_100-0_1669109460__ estimated size is 608K
2022-11-22 10:31:02 total estimated size is 608K
2022-11-22 10:31:02 TIME        SENT   SNAPSHOT rpool/data/vm-100-disk-0@__replicate_100-0_1669109460__
2022-11-22 10:31:02 successfully imported 'local-zfs:vm-100-disk-0'
2022-11-22 10:31:02 delete previous replication snapshot '__replicate_100-0_1669109402__' on local-zfs:vm-100-disk-0
2022-11-22 10:31:03 (remote_finalize_local_job) delete stale replication snapshot '__replicate_100-0_1669109402__' on local-zfs:vm-100-disk-0
2022-11-22 10:31:03 end replication job
2022-11-22 10:31:03 starting VM 100 on remote node 'pve2'
2022-11-22 10:31:05 volume 'local-zfs:vm-100-disk-0' is 'local-zfs:vm-100-disk-0' on the target
2022-11-22 10:31:05 start remote tunnel
2022-11-22 10:31:05 ssh tunnel ver 1
2022-11-22 10:31:05 starting storage migration
2022-11-22 10:31:05 scsi0: start migration to nbd:unix:/run/qemu-server/100_nbd.migrate:exportname=drive-scsi0
drive mirror re-using dirty bitmap 'repl_scsi0'
drive mirror is starting for drive-scsi0
drive-scsi0: transferred 0.0 B of 256.0 KiB (0.00%) in 0s
drive-scsi0: transferred 320.0 KiB of 320.0 KiB (100.00%) in 1s, ready
all 'mirror' jobs are ready
2022-11-22 10:31:06 starting online/live migration on unix:/run/qemu-server/100.migrate
2022-11-22 10:31:06 set migration capabilities
2022-11-22 10:31:06 migration downtime limit: 100 ms
2022-11-22 10:31:06 migration cachesize: 256.0 MiB
2022-11-22 10:31:06 set migration parameters
2022-11-22 10:31:06 start migrate command to unix:/run/qemu-server/100.migrate
2022-11-22 10:31:07 migration active, transferred 114.2 MiB of 2.0 GiB VM-state, 112.6 MiB/s
2022-11-22 10:31:08 migration active, transferred 226.5 MiB of 2.0 GiB VM-state, 113.1 MiB/s
2022-11-22 10:31:09 migration active, transferred 338.4 MiB of 2.0 GiB VM-state, 111.9 MiB/s
2022-11-22 10:31:10 average migration speed: 516.0 MiB/s - downtime 38 ms
2022-11-22 10:31:10 migration status: completed
all 'mirror' jobs are ready
drive-scsi0: Completing block job_id...
drive-scsi0: Completed successfully.
drive-scsi0: mirror-job finished
2022-11-22 10:31:12 # /usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=pve2' root@192.168.1.12 pvesr set-state 100 \\''{"local/pve1":{…}}'\\'
2022-11-22 10:31:12 stopping NBD storage migration server on target.
2022-11-22 10:31:16 migration finished successfully (duration 00:00:16)
`;

/** Masks the values that differ between runs, and collapses the progress lines into one. */
function normalize(text: string): string {
  return normalizeMigrationLog(text)
    .replace(/\d+(\.\d+)?( [KMG]i)?B\b(?! of 2\.0)/g, 'SIZE')
    .replace(/(TIME migration active, .*\n)+/g, 'TIME migration active\n');
}

function migrationLog(release: PveRelease): string {
  const preset = presets['pair-qdevice'];
  const hosts = preset.hosts.map((host) => ({ ...host, release }));
  const { run, advance } = openShell({ ...preset, hosts });
  for (const host of ['PMX1', 'PMX2']) {
    run(host, 'zpool create rpool mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
    run(host, 'zfs create rpool/data');
  }
  run('PMX1', 'pvesm add zfspool local-zfs --pool rpool/data --content images,rootdir --sparse 1');
  run('PMX1', 'qm create 100 --agent 1 --memory 2048 --scsi0 local-zfs:32');
  run('PMX1', 'qm start 100');
  advance(60_000);
  run('PMX1', 'pvesr create-local-job 100-0 PMX2');
  advance(90_000);
  return run('PMX1', 'qm migrate 100 PMX2 --online --with-local-disks').stdout;
}

describe('a live migration', () => {
  it('matches the sample on Proxmox VE 7.3', () => {
    expect(normalize(migrationLog('7.3'))).toBe(normalize(SAMPLE));
  });

  it('logs additional details on Proxmox VE 9', () => {
    const log = migrationLog('9.2');
    expect(log).toContain("disk 'local-zfs:vm-100-disk-0' (attached)\n");
    expect(log).toMatch(
      /conntrack state migration not supported or disabled[^\n]*\n\S+ \S+ starting migration/,
    );
    expect(log).toContain('mirror-scsi0: successfully switched to actively synced mode\n');
    expect(log).toMatch(/migration completed, transferred \S+ MiB VM-state\n/);
    expect(log).toContain('/ssh_known_hosts');
  });
});
