/** An excerpt without the guests' configuration can still show that an HA guest has no copy on another node. */
import { expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf, corosyncConf, rowsOf } from './support.ts';

const NOW = 'Tue Mar  3 09:00:00 2026';
const CLUSTER = `root@ash:~# cat /etc/pve/corosync.conf
${corosyncConf(['ash', 'elm', 'oak'])}
root@ash:~# ha-manager status
quorum OK
master elm (active, ${NOW})
lrm ash (active, ${NOW})
lrm elm (active, ${NOW})
lrm oak (idle, ${NOW})
service vm:201 (ash, started)
service vm:202 (ash, started)
service ct:203 (elm, started)`;
const jobs = (command = 'pvesr status') => `root@ash:~# ${command}
JobID Enabled Target LastSync NextSync Duration FailCount State
201-0 Yes local/elm 2026-03-03_08:45:01 2026-03-03_09:00:30 2.5 0 OK`;
const JOB_FILE = 'root@ash:~# cat /etc/pve/replication.cfg\nlocal: 201-0\n\ttarget elm\n\tsource ash';
const storages = (types: string, command = 'pvesm status') =>
  [
    `root@ash:~# ${command}`,
    'Name Type Status Total Used Available %',
    ...types.split(' ').map((type, at) => `store${at} ${type} active 1000000 100000 900000 10.00%`),
  ].join('\n');
const storageFile = (more = '') => `root@ash:~# cat /etc/pve/storage.cfg
zfspool: fast
\tpool fast
\tcontent images,rootdir
zfspool: slow
\tpool slow
\tcontent images,rootdir
${more}`;
const nfs = (content: string) => `nfs: nas\n\tserver 192.0.2.9\n\texport /a\n\tcontent ${content}`;

function guestsWith(code: string, outputs: string[], assumed = {}) {
  const cluster = clusterOf([CLUSTER, ...outputs, 'root@ash:~#'].join('\n'), assumed);
  const risk = risksOf(cluster, rowsOf(cluster)).find((each) => each.code === code);
  return risk?.findings.map(({ guest }) => guest) ?? [];
}

it.each([
  ['the jobs of one node', [storages('dir zfspool'), jobs()], [202]],
  [
    'several local storages and a backup server',
    [storages('dir lvmthin zfspool zfspool pbs'), jobs()],
    [202],
  ],
  ['the jobs of all nodes', [storages('dir zfspool'), JOB_FILE], [202, 203]],
  ['no storage that can be replicated', [storages('dir lvmthin')], [201, 202, 203]],
  ['storage.cfg with a share for backups', [storageFile(nfs('backup')), jobs()], [202]],
  ['storage.cfg with a share for disks', [storageFile(nfs('images')), jobs()], []],
  ['a share of unknown use', [storages('dir zfspool nfs'), jobs()], []],
  ['LVM, which may be on a SAN', [storages('dir zfspool lvm'), jobs()], []],
  ['no list of jobs', [storages('dir zfspool')], []],
  ['no list of storages', [jobs()], []],
  ['a narrowed list of jobs', [storages('dir zfspool'), jobs('pvesr status --guest 201')], []],
  ['a narrowed list of storages', [storages('zfspool', 'pvesm status --storage store0'), jobs()], []],
])('with %s, warns only about the guests that are known to lack a job', (_, outputs, guests) => {
  expect(guestsWith('noJob', outputs)).toEqual(guests);
});

it('follows the storage that the reader assumes', () => {
  expect(guestsWith('noJob', [storages('dir zfspool'), jobs()], { storage: 'ceph' })).toEqual([]);
});

it('takes the status of its node as proof that a guest on ZFS has no replica', () => {
  const config = 'root@ash:~# qm config 202\nmemory: 1024\nname: shop\nscsi0: store1:vm-202-disk-0,size=8G';
  const outputs = [storages('dir zfspool'), jobs(), config];
  expect(guestsWith('noReplica', outputs)).toEqual([202]);
  expect(guestsWith('noJob', outputs)).toEqual([]);
});
