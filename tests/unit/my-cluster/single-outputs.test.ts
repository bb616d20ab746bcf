/** One command's output, pasted alone, gives the risks that it shows. */
import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf } from './support.ts';

const STORAGES = `Name Type Status Total (KiB) Used (KiB) Available (KiB) %
local dir active 1000000 200000 800000 20.00%`;
const LINKS = `Local node ID 1, transport knet
LINK ID 0 udp
\taddr\t= 10.0.0.1
\tstatus:
\t\tnodeid: 1:\tlocalhost
\t\tnodeid: 2:\tconnected
LINK ID 1 udp
\taddr\t= 10.0.1.1
\tstatus:
\t\tnodeid: 1:\tlocalhost
\t\tnodeid: 2:\tdisconnected`;
const JOBS = 'JobID Enabled Target LastSync NextSync Duration FailCount State';

const OUTPUTS: readonly (readonly [command: string, output: string, risk: string])[] = [
  ['pvesm status', `${STORAGES}\nfast zfspool inactive 0 0 0 0.00%`, 'inactiveStorage fast'],
  ['pvesm status', `${STORAGES}\nnas nfs inactive 0 0 0 0.00%`, 'inactiveStorage nas'],
  ['pvesm status', `${STORAGES}\nusb dir inactive 0 0 0 0.00%`, 'inactiveStorage usb'],
  ['pvesm status', `${STORAGES}\nvms rbd inactive 0 0 0 0.00%`, 'inactiveStorage vms'],
  ['pvesm status', `${STORAGES}\nthin lvmthin active 1000 960 40 96.00%`, 'fullPool thin'],
  ['pvesm status', `${STORAGES}\ndumps dir active 1000 970 30 97.00%`, 'fullPool dumps'],
  [
    'pvesm status',
    `zfs error: cannot open 'fast': pool I/O is currently suspended\n${STORAGES}\nfast zfspool inactive 0 0 0 0.00%`,
    'inactiveStorage fast',
  ],
  ['zfs get sync', 'NAME PROPERTY VALUE SOURCE\nfast sync disabled local', 'syncDisabled fast'],
  [
    'zpool list',
    'NAME SIZE ALLOC FREE CKPOINT EXPANDSZ FRAG CAP DEDUP HEALTH ALTROOT\nfast 1T 970G 54G - - 40% 96% 1.00x ONLINE -',
    'fullPool fast',
  ],
  [
    'free -m',
    'total used free shared buff/cache available\nMem: 64000 63000 500 10 500 600\nSwap: 0 0 0',
    'fullMemory',
  ],
  ['corosync-cfgtool -s', LINKS, 'linkDown'],
  ['corosync-qdevice-tool -s', 'State: Connect failed', 'missingVotes QDevice'],
  ['ha-manager status', "quorum No quorum on node 'elm'!", 'noQuorum'],
  [
    'pvesr status',
    `${JOBS}\n100-0 Yes local/oak 2026-03-02_09:00:04 pending 2.1 3 no tunnel`,
    'replicaFailing',
  ],
  ['cat /etc/pve/replication.cfg', 'local: 100-0\n\ttarget oak\n\tdisable 1', 'replicaDisabled'],
  [
    'qm config 100',
    'boot: order=scsi0\nscsi0: local-lvm:vm-100-disk-0,cache=unsafe,size=8G',
    'unsafeCache scsi0',
  ],
  ['ceph health detail', 'HEALTH_WARN 1 osds down\n[WRN] OSD_DOWN: 1 osds down', 'cephHealth'],
  [
    'ceph osd pool ls detail',
    "pool 2 'vms' replicated size 2 min_size 1 crush_rule 0 object_hash rjenkins pg_num 32 flags hashpspool application rbd",
    'cephMinSize vms',
  ],
  ['ceph osd pool get vms all', 'size: 2\nmin_size: 1', 'cephMinSize vms'],
  [
    'pvesh get /nodes/elm/status --output-format json',
    '{"memory":{"total":1000000000,"used":300000000,"free":700000000},"rootfs":{"total":1000,"used":970,"avail":30,"free":30},"pveversion":"pve-manager/9.0.3/abc"}',
    'fullPool rootfs',
  ],
  [
    'pvesh get /cluster/resources --type storage --output-format json',
    '[{"id":"storage/elm/thin","type":"storage","storage":"thin","node":"elm","plugintype":"lvmthin","status":"available","disk":970,"maxdisk":1000}]',
    'fullPool thin',
  ],
];

function risks(text: string): string[] {
  return risksOf(clusterOf(text)).flatMap(({ code, findings }) =>
    findings.flatMap(({ name }) => [code, `${code} ${name}`]),
  );
}

describe('a single output', () => {
  it.each(OUTPUTS)('of %s gives its risk (%#)', (command, output, risk) => {
    const text = `root@elm:~# ${command}\n${output}\n`;
    expect(risks(text)).toContain(risk);
    expect(clusterOf(text).inventory.flaws?.filter(({ kind }) => kind !== 'message') ?? []).toEqual([]);
  });

  it.each(OUTPUTS.filter(([command]) => /^(?:pvesm|pvesr|zfs|zpool|corosync-cfg)/.test(command)))(
    'of %s needs no prompt (%#)',
    (_command, output, risk) => {
      expect(risks(output)).toContain(risk);
    },
  );
});
