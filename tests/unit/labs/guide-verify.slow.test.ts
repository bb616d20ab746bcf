/** The shared final check finds each fault that would spoil a failover. */
import { expect, it } from 'vitest';
import { loadGuide } from '../../../src/site/how-to/files.ts';
import { playVariant } from '../../../tools/exercise/matrix.ts';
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

/** Plays only the final check, or its first `count` instructions. The matrix fails over if it passes. */
function verify(cluster: string, fault: string, count?: number, start?: object) {
  const page = loadGuide('rejoin-node');
  const shared = page.instructions.find(({ kind }) => kind === 'verify');
  const { names, steps, signs } = page.guide;
  return playVariant(
    {
      ...page,
      questions: [],
      instructions: [{ ...shared, checks: shared.checks.slice(0, count) }],
      guide: { names, steps, signs },
      variants: [{ id: cluster, start, setup: `@ advance 2m\n${fault}\n@ advance 6m` }],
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
});

it.each([
  ['pair', '', 'enough-votes'],
  ['pair-qdevice', '@ fault power-off zeuge', 'vote-missing'],
  ['pair-qdevice', BOOTED_ALONE, 'vote-missing'],
  ['pair-qdevice', 'PMX2# systemctl stop corosync-qdevice', 'vote-missing'],
  ['pair-qdevice', '@ fault unplug PMX2 eno3', 'link-down'],
  ['pair-qdevice', '@ fault unplug PMX2 eno1', 'vote-missing'],
  ['trio-two-replicas', '@ fault unplug PMX2 eno1', 'lan-lost'],
  ['pair-qdevice', HA_OFF, 'ha-unit-off'],
  ['pair-qdevice', 'PMX2# systemctl stop pve-ha-crm', 'ha-unit-off'],
  ['pair-qdevice', 'PMX2# systemctl stop pve-ha-lrm', 'ha-unit-off'],
  ['pair-qdevice', 'PMX1# ha-manager crm-command node-maintenance enable PMX2', 'ha-paused'],
  ['pair-qdevice', 'PMX1# ha-manager crm-command disarm-ha freeze', 'ha-paused'],
  ['pair-qdevice', 'PMX1# ha-manager crm-command disarm-ha ignore', 'ha-paused'],
  ['pair-qdevice', 'PMX1# ha-manager set vm:100 --state ignored', 'ha-unprotected'],
  ['no-ha', '', 'ha-guests'],
  ['pair-qdevice', 'PMX1# pvesr disable 100-0', 'job-unhealthy'],
  [
    'pair-qdevice',
    'PMX2# echo PermitRootLogin no > /etc/ssh/sshd_config.d/a.conf; systemctl restart ssh',
    'job-unhealthy',
  ],
  ['pair-qdevice', 'PMX1# pvesr delete 100-0', '!has-job !on-ceph'],
  ['trio-one-replica', '', 'has-job-there'],
  ['trio-one-replica', rule('PMX1,PMX2'), 'has-job-there'],
  ['pair-qdevice', rule('PMX1'), 'held'],
  [
    'release-8-4',
    'PMX1# ha-manager groupadd home --nodes PMX1 --restricted 1 && ha-manager set vm:100 --group home',
    'held',
  ],
  ['pair-qdevice', 'PMX1# qm set 100 --scsi1 vmdata:1,replicate=0', 'local-parts'],
  ['pair-qdevice', LOCAL_ISO, 'local-parts'],
  ['pair-qdevice', configured('ide2: local:iso/virtio-win.iso,media=cdrom'), 'local-parts'],
  ['pair-qdevice', ISO_IN_DIRECTORY, 'local-parts'],
  ['pair-qdevice', configured('cicustom: user=local:snippets/user.yaml'), 'local-parts'],
  ['pair-qdevice', configured('hookscript: vmdata:snippets/hook.sh'), 'local-parts'],
  ['pair-qdevice', configured('usb0: host=1-2'), 'local-parts'],
  ['container', "PMX1# echo 'dev0: /dev/ttyUSB0' >> /etc/pve/lxc/100.conf", 'local-parts'],
  // The snapshot of an earlier file does not hide the next file.
  ['pair-qdevice', `PMX1# printf '[old]\\n' > /etc/pve/lxc/101.conf\n${LOCAL_ISO}`, 'local-parts'],
])('fails on %s after "%s"', (cluster, fault, sign) => {
  expect(verify(cluster, fault)).toMatchObject({ finding: expect.stringContaining(sign), problems: [] });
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
