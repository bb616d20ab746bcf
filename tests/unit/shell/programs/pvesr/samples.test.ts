/** The complete samples of the command reference for `pvesr`, each from a state that was reached by commands. */
import { describe, expect, it } from 'vitest';
import { openShell, type Shell } from '../../../support/shell.ts';
import { normalizeMigrationLog } from '../guest/migration-log.ts';

const MINUTE_MS = 60_000;

/** Two nodes with `local-zfs` on both, and a VM on the first. */
function start(): Shell {
  const console = openShell('pair-qdevice');
  for (const host of ['PMX1', 'PMX2']) {
    console.run(host, 'zpool create rpool mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B');
    console.run(host, 'zfs create rpool/data');
  }
  console.run('PMX1', [
    'pvesm add zfspool local-zfs --pool rpool/data --content images,rootdir --sparse 1',
    'zfs create -s -V 32G rpool/data/vm-100-disk-0',
    "printf 'scsi0: local-zfs:vm-100-disk-0,size=32G\\n' > /etc/pve/qemu-server/100.conf",
  ]);
  return console;
}

/** Normalises a job's log and removes its progress lines. */
function normalize(text: string): string {
  return normalizeMigrationLog(text).replace(/^\d\d:\d\d:\d\d .*\n/gm, '');
}

const FULL = `start replication job
guest => VM 100, running => 12345
volumes => local-zfs:vm-100-disk-0
create snapshot '__replicate_100-0_1669108503__' on local-zfs:vm-100-disk-0
using secure transmission, rate limit: none
full sync 'local-zfs:vm-100-disk-0' (__replicate_100-0_1669108503__)
full send of rpool/data/vm-100-disk-0@__replicate_100-0_1669108503__ estimated size is 4.37G
total estimated size is 4.37G
TIME        SENT   SNAPSHOT rpool/data/vm-100-disk-0@__replicate_100-0_1669108503__
10:15:05    112M   rpool/data/vm-100-disk-0@__replicate_100-0_1669108503__
10:15:06    224M   rpool/data/vm-100-disk-0@__replicate_100-0_1669108503__
successfully imported 'local-zfs:vm-100-disk-0'
end replication job
`;

const INCREMENTAL = `start replication job
guest => VM 100, running => 12345
volumes => local-zfs:vm-100-disk-0
create snapshot '__replicate_100-0_1669109402__' on local-zfs:vm-100-disk-0
using secure transmission, rate limit: none
incremental sync 'local-zfs:vm-100-disk-0' (__replicate_100-0_1669108503__ => __replicate_100-0_1669109402__)
send from @__replicate_100-0_1669108503__ to rpool/data/vm-100-disk-0@__replicate_100-0_1669109402__ estimated size is 1.21M
total estimated size is 1.21M
TIME        SENT   SNAPSHOT rpool/data/vm-100-disk-0@__replicate_100-0_1669109402__
successfully imported 'local-zfs:vm-100-disk-0'
delete previous replication snapshot '__replicate_100-0_1669108503__' on local-zfs:vm-100-disk-0
(remote_finalize_local_job) delete stale replication snapshot '__replicate_100-0_1669108503__' on local-zfs:vm-100-disk-0
end replication job
`;

const LIST = `JobID                Target                 Schedule  Rate  Enabled
100-0                local/pve2                  */1     -      yes
200-0                local/pve2                 */15    10      yes
`;

const STATUS = `JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
100-0      Yes        local/pve2            2022-11-22_10:15:03  2022-11-22_10:16:00   2.671943          0 OK
200-0      Yes        local/pve2                              -              pending          -          0 OK
`;

/** Replaces times and durations with placeholders of the same width. */
function maskTimes(text: string): string {
  return text
    .replace(/\d{4}-\d\d-\d\d_\d\d:\d\d:\d\d/g, 'YYYY-MM-DD_hh:mm:ss')
    .replace(/ +\d+\.\d+ /g, (number) => `${'s'.padStart(number.length - 1)} `);
}

const USAGE = `ERROR: unknown command 'pvesr sync'
USAGE: pvesr <COMMAND> [ARGS] [OPTIONS]

       pvesr schedule-now <id>
       pvesr status [OPTIONS]

       pvesr create-local-job <id> <target> [OPTIONS]
       pvesr delete <id> [OPTIONS]
       pvesr list
       pvesr read <id>
       pvesr update <id> [OPTIONS]

       pvesr disable <id>
       pvesr enable <id>
       pvesr finalize-local-job <id> [<extra-args>] [OPTIONS]
       pvesr prepare-local-job <id> [<extra-args>] [OPTIONS]
       pvesr run [OPTIONS]
       pvesr set-state <vmid> <state>

       pvesr help [<extra-args>] [OPTIONS]
`;

describe('samples of pvesr', () => {
  it('an unknown command', () => {
    const { text, exitCode } = openShell('pair').run('PMX1', 'pvesr sync');
    expect(text.replace(/ +$/gm, '')).toBe(USAGE);
    expect(exitCode).toBe(255);
  });

  it('a first run, and a later one', () => {
    const console = start();
    console.run('PMX1', 'qm start 100');
    console.advance(MINUTE_MS);
    console.run('PMX1', "pvesr create-local-job 100-0 PMX2 --schedule '*/1'");
    const run = 'pvesr run --id 100-0 --verbose';
    const skipped = 'skipping guest filesystem freeze - disabled in VM options\n';
    expect(normalize(console.run('PMX1', run).text)).toBe(skipped + normalize(FULL));
    expect(normalize(console.run('PMX1', run).text)).toBe(skipped + normalize(INCREMENTAL));
  });

  it('list and status', () => {
    const console = start();
    console.run('PMX1', [
      "pvesr create-local-job 100-0 PMX2 --schedule '*/1'",
      'pvesr run --id 100-0',
      "printf 'rootfs: local-zfs:subvol-200-disk-0,size=8G\\n' > /etc/pve/lxc/200.conf",
      'pvesr create-local-job 200-0 PMX2 --rate 10',
    ]);
    expect(console.run('PMX1', 'pvesr list').text.replaceAll('PMX', 'pve')).toBe(LIST);
    expect(maskTimes(console.run('PMX1', 'pvesr status').text.replaceAll('PMX', 'pve'))).toBe(
      maskTimes(STATUS),
    );
  });

  it('a job whose target does not answer', () => {
    const console = start();
    console.run('PMX1', ["pvesr create-local-job 100-0 PMX2 --schedule '*/1'", 'pvesr run --id 100-0']);
    console.fault({ kind: 'power-off', host: 'PMX2' });
    expect(console.run('PMX1', 'pvesr run --id 100-0').exitCode).toBe(255);
    expect(console.run('PMX1', 'pvesr status').text).toMatch(
      / 1 command '\/usr\/bin\/ssh -e none -o 'BatchMode=yes' .* -- pvesr prepare-local-job 100-0 .*local-zfs:vm-100-disk-0 --last_sync \d+' failed: exit code 255\n$/,
    );
  });
});

/**
 * Invalid commands on a node with guest 100 and job `100-0`, with their errors (from the pve-cli reference for
 * pvesr).
 */
const ERRORS: readonly (readonly [line: string, text: string])[] = [
  ['pvesr create-local-job 999-0 PMX2', "Guest '999' does not exist."],
  ['pvesr create-local-job 100-1 pve9', "Target 'pve9' does not exist."],
  ['pvesr create-local-job 100-1 PMX1', 'Source and target must not be identical'],
  ['pvesr create-local-job 100-0 PMX2', "replication job '100-0' already exists"],
  [
    'pvesr create-local-job 100-1 PMX2',
    "replication job for guest '100' to target 'local/PMX2' already exists",
  ],
  ['pvesr delete 100-5', "no such job '100-5'"],
  ['pvesr read 100-5', "no such replication job '100-5'"],
  ['pvesr schedule-now 100-5', "no such replication job '100-5'"],
  ['pvesr disable 100-0; pvesr run --id 100-0', "job '100-0' is disabled"],
  ['ssh PMX2 pvesr run --id 100-0', "guest '100' is not on local node"],
];

describe('pvesr errors', () => {
  it.each(ERRORS)('%s', (line, text) => {
    const console = start();
    console.run('PMX1', 'pvesr create-local-job 100-0 PMX2');
    expect(console.run('PMX1', line).text).toContain(`${text}\n`);
  });
});
