/** The shared final check finds each fault that would spoil a failover, and so does "My cluster", which it offers instead. */
import { expect, it } from 'vitest';
import { beginJourney } from '#course/how-to/run-variant.ts';
import { loadGuide, runContext } from '#site/how-to/files.ts';
import { playVariant } from '#tools/exercise/matrix.ts';
import { collect } from '../my-cluster/broken-clusters.ts';
import { reportOf } from '../my-cluster/fields/sound-clusters.ts';
import { NAS_START } from '../simulator/storage/nas-start.ts';

const HA_OFF = 'PMX2# systemctl disable --now pve-ha-lrm pve-ha-crm';
const rule = (nodes: string) =>
  `PMX1# ha-manager rules add node-affinity home --resources vm:100 --nodes ${nodes} --strict 1`;
const ISO = 'debian-13.1.0-amd64-netinst.iso';
const configured = (line: string) => `PMX1# echo '${line}' >> /etc/pve/qemu-server/100.conf`;
/** The running VM has no CD drive, so the new one is a pending change. */
const LOCAL_ISO = `PMX1# qm set 100 --ide2 local:iso/${ISO},media=cdrom`;
const ISO_IN_DIRECTORY = `PMX1# pvesm add dir isos --path /srv/isos --content iso
PMX1# mkdir -p /srv/isos/template/iso; cp /var/lib/vz/template/iso/${ISO} /srv/isos/template/iso/
PMX1# qm set 100 --ide2 isos:iso/${ISO},media=cdrom`;
const EJECTED_ISO = `${configured(`ide2: local:iso/${ISO},media=cdrom`)}
PMX1# qm snapshot 100 installed
PMX1# qm set 100 --ide2 none,media=cdrom`;
const BOOTED_ALONE = '@ fault power-off PMX2\n@ fault reset PMX1';

const variantOf = (id: string, fault: string) => ({ id, setup: `@ advance 2m\n${fault}\n@ advance 6m` });

/** What "My cluster" says of the collecting command's output: each risk that is no mere note, and each gap. */
function myCluster(cluster: string, fault: string): string[] {
  const { simulation } = beginJourney(loadGuide('rejoin-node'), variantOf(cluster, fault), runContext());
  const { risks, gaps } = reportOf(collect(simulation.world));
  const findings = risks.flatMap(({ severity, findings }) => (severity === 'note' ? [] : findings));
  return [
    // HA never manages guest 150, and no guest has a backup.
    ...findings.flatMap(({ code, guest }) => (guest === 150 || code === 'noBackup' ? [] : code)),
    ...gaps.map(
      (gap) =>
        `cannot tell: ${gap.kind === 'flaw' ? gap.flaw.kind : gap.kind === 'doubt' ? gap.doubt : gap.kind}`,
    ),
  ];
}

/** Plays only the final check, or its first `count` instructions. The matrix fails over if it passes. */
function verify(cluster: string, fault: string, count?: number, start?: object) {
  const page = loadGuide('rejoin-node');
  const shared = page.instructions.find(({ kind }) => kind === 'verify');
  const { names, steps, signs } = page.guide;
  return playVariant(
    {
      ...page,
      questions: [],
      instructions: [{ ...shared, probes: shared.probes.slice(0, count) }],
      guide: { names, steps, signs },
      variants: [{ ...variantOf(cluster, fault), start }],
    },
    cluster,
    // The faults are left in place on purpose, so there is no day after.
    { onFinished: () => {} },
  );
}

it.each([
  ['pair-qdevice', ''],
  ['container', ''],
  ['release-8-4', ''],
  ['trio-two-replicas', ''],
  ['trio-one-replica', rule('PMX1,PMX3')],
  ['pair-qdevice', EJECTED_ISO],
])('passes on %s, where a failover then works %s', (cluster, setup) => {
  expect(verify(cluster, setup)).toMatchObject({ finding: undefined, problems: [] });
  expect(myCluster(cluster, setup)).toEqual([]);
});

// Each row ends with the Stop of the final check, and with what "My cluster" reports.
it.each([
  ['pair', '', 'enough-votes', 'twoVotes'],
  ['pair-qdevice', '@ fault power-off zeuge', 'vote-missing', 'missingVotes'],
  ['pair-qdevice', BOOTED_ALONE, 'vote-missing', 'missingVotes'],
  ['pair-qdevice', 'PMX2# systemctl stop corosync-qdevice', 'vote-missing', 'missingVotes'],
  ['pair-qdevice', '@ fault unplug PMX2 eno3', 'link-down', 'linkDown'],
  ['pair-qdevice', '@ fault unplug PMX2 eno1', 'vote-missing', 'missingVotes'],
  ['trio-two-replicas', '@ fault cut-path PMX2 PMX3 corosync1', 'link-down', 'linkDown'],
  ['trio-two-replicas', '@ fault unplug PMX2 eno1', 'lan-lost', 'cannot tell: unreachable'],
  ['trio-two-replicas', '@ fault unplug PMX1 eno1', 'lan-lost', 'linkDown'],
  ['pair-qdevice', HA_OFF, 'ha-unit-off', 'lrmStopped'],
  ['pair-qdevice', 'PMX2# systemctl stop pve-ha-crm', 'ha-unit-off', 'haUnitStopped'],
  ['pair-qdevice', 'PMX2# systemctl stop pve-ha-lrm', 'ha-unit-off', 'lrmStopped'],
  ['pair-qdevice', 'PMX2# systemctl stop pve-ha-lrm pve-ha-crm watchdog-mux', 'ha-unit-off', 'haUnitStopped'],
  ['pair-qdevice', 'PMX1# ha-manager crm-command node-maintenance enable PMX2', 'ha-paused', 'maintenance'],
  ['pair-qdevice', 'PMX1# ha-manager crm-command disarm-ha freeze', 'ha-paused', 'haDisarmed'],
  ['pair-qdevice', 'PMX1# ha-manager crm-command disarm-ha ignore', 'ha-paused', 'haDisarmed'],
  ['pair-qdevice', 'PMX1# ha-manager set vm:100 --state ignored', 'ha-unprotected', 'notHa'],
  ['pair-qdevice', 'PMX1# ha-manager set vm:100 --state disabled', 'ha-unprotected', 'cannot tell: state'],
  ['pair-qdevice', 'PMX1# ha-manager set vm:100 --state stopped', 'ha-guests', 'cannot tell: state'],
  ['no-ha', '', 'ha-guests', 'notHa'],
  ['pair-qdevice', 'PMX1# pvesr disable 100-0', 'job-unhealthy', 'replicaDisabled'],
  [
    'pair-qdevice',
    'PMX2# echo PermitRootLogin no > /etc/ssh/sshd_config.d/a.conf; systemctl restart ssh',
    'job-unhealthy',
    'replicaFailing',
  ],
  [
    'pair-qdevice',
    'PMX2# zpool export tank\n@ fault pull-disk PMX2 sda\n@ fault pull-disk PMX2 sdb',
    'storage-off',
    'inactiveStorage',
  ],
  ['pair-qdevice', 'PMX1# pvesr delete 100-0', '!has-job !on-ceph', 'noReplica'],
  ['trio-one-replica', '', 'has-job-there', 'partialReplica'],
  ['trio-one-replica', rule('PMX1,PMX2'), 'has-job-there', 'partialReplica'],
  ['pair-qdevice', rule('PMX1'), 'held', 'rule'],
  [
    'release-8-4',
    'PMX1# ha-manager groupadd home --nodes PMX1 --restricted 1 && ha-manager set vm:100 --group home',
    'held',
    'rule',
  ],
  ['pair-qdevice', 'PMX1# qm set 100 --scsi1 vmdata:1,replicate=0', 'local-parts', 'unreplicatedDisk'],
  ['pair-qdevice', LOCAL_ISO, 'local-parts', 'localIso'],
  ['pair-qdevice', configured('ide2: local:iso/virtio-win.iso,media=cdrom'), 'local-parts', 'localIso'],
  ['pair-qdevice', ISO_IN_DIRECTORY, 'local-parts', 'localIso'],
  ['pair-qdevice', configured('cicustom: user=local:snippets/user.yaml'), 'local-parts', 'localSnippet'],
  ['pair-qdevice', configured('hookscript: vmdata:snippets/hook.sh'), 'local-parts', 'localSnippet'],
  ['pair-qdevice', configured('usb0: host=1-2'), 'local-parts', 'usbDevice'],
  ['pair-qdevice', configured('hostpci0: 0000:01:00.0'), 'local-parts', 'pciDevice'],
  ['pair-qdevice', configured('scsi1: /dev/sdc'), 'job-unhealthy', 'hostPath'],
  // The output of a single file has no heading.
  [
    'pair-qdevice',
    `PMX1# qm stop 150 && rm /etc/pve/qemu-server/150.conf\n${LOCAL_ISO}`,
    'local-parts',
    'localIso',
  ],
  ['container', "PMX1# echo 'dev0: /dev/ttyUSB0' >> /etc/pve/lxc/100.conf", 'local-parts', 'hostDevice'],
  // The snapshot of an earlier file does not hide the next file.
  [
    'pair-qdevice',
    `PMX1# printf '[old]\\n' > /etc/pve/lxc/101.conf\n${LOCAL_ISO}`,
    'local-parts',
    'localIso',
  ],
])('fails on %s after "%s"', (cluster, fault, sign, reported) => {
  expect(verify(cluster, fault)).toMatchObject({ finding: expect.stringContaining(sign), problems: [] });
  expect(myCluster(cluster, fault)).toContain(reported);
});

it('passes with an ISO image on shared storage', () => {
  // Files on NFS are not simulated, so the image is in a VM that does not have to start.
  const setup = `PMX1# echo 'ide2: nas:iso/${ISO},media=cdrom' > /etc/pve/qemu-server/105.conf`;
  const result = verify('trio-two-replicas', setup, undefined, { cluster: NAS_START.cluster });
  expect(result).toMatchObject({ finding: undefined, problems: [] });
});

it('a check of only votes and links passes with stopped HA services, and the failover then fails', () => {
  const votesAndLinks = 5;
  expect(verify('pair-qdevice', HA_OFF, votesAndLinks)).toMatchObject({
    finding: undefined,
    problems: [expect.stringContaining('"Verify" passes, but a failure of PMX1 ends badly')],
  });
});
