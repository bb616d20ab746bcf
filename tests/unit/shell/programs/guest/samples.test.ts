/** The complete samples of the command reference for `pct`, each from a state that was reached by commands. */
import { expect, it } from 'vitest';
import { containerLab } from './container-lab.ts';
import { normalizeMigrationLog } from './migration-log.ts';

const MINUTE_MS = 60_000;

/**
 * A restart migration to a node that already has a replica. The sample abbreviates the transferred replication state.
 */
const MIGRATION = `2022-11-22 10:40:00 shutdown CT 200
2022-11-22 10:40:03 starting migration of CT 200 to node 'pve2' (192.168.1.12)
2022-11-22 10:40:03 found local volume 'local-zfs:subvol-200-disk-0' (in current VM config)
2022-11-22 10:40:03 start replication job
2022-11-22 10:40:03 guest => CT 200, running => 0
2022-11-22 10:40:03 volumes => local-zfs:subvol-200-disk-0
2022-11-22 10:40:04 create snapshot '__replicate_200-0_1669110003__' on local-zfs:subvol-200-disk-0
2022-11-22 10:40:04 using secure transmission, rate limit: none
2022-11-22 10:40:04 incremental sync 'local-zfs:subvol-200-disk-0' (__replicate_200-0_1669109700__ => __replicate_200-0_1669110003__)
2022-11-22 10:40:05 send from @__replicate_200-0_1669109700__ to rpool/data/subvol-200-disk-0@__replicate_200-0_1669110003__ estimated size is 96.5K
2022-11-22 10:40:05 total estimated size is 96.5K
2022-11-22 10:40:05 TIME        SENT   SNAPSHOT rpool/data/subvol-200-disk-0@__replicate_200-0_1669110003__
2022-11-22 10:40:05 successfully imported 'local-zfs:subvol-200-disk-0'
2022-11-22 10:40:05 delete previous replication snapshot '__replicate_200-0_1669109700__' on local-zfs:subvol-200-disk-0
2022-11-22 10:40:06 (remote_finalize_local_job) delete stale replication snapshot '__replicate_200-0_1669109700__' on local-zfs:subvol-200-disk-0
2022-11-22 10:40:06 end replication job
2022-11-22 10:40:06 # /usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=pve2' root@192.168.1.12 pvesr set-state 200 \\''{"local/pve1":{…}}'\\'
2022-11-22 10:40:07 start final cleanup
2022-11-22 10:40:07 start container on target node
2022-11-22 10:40:07 # /usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=pve2' root@192.168.1.12 pct start 200
2022-11-22 10:40:09 migration finished successfully (duration 00:00:09)
`;

/** Normalises the log and removes progress lines and the ssh known-hosts options that are newer than the sample. */
function normalize(text: string): string {
  return normalizeMigrationLog(text)
    .replace(/^TIME \d\d:\d\d:\d\d .*\n/gm, '')
    .replace(/ -o '(?:User|Global)KnownHostsFile=[^']*'/g, '');
}

it('migrates a container in restart mode, as recorded', () => {
  const lab = containerLab('rpool/data', 'local-zfs');
  lab.create('--hostname dns1 --start 1', 200);
  lab.run('PMX1', "pvesr create-local-job 200-0 PMX2 --schedule '*/5'").text;
  lab.advance(6 * MINUTE_MS);
  expect(normalize(lab.run('PMX1', 'pct migrate 200 PMX2 --restart').text)).toBe(normalize(MIGRATION));
});
