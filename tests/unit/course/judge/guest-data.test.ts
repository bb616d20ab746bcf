/** Guests' disks and the goals that ask for data are judged by content. The drills' sweep covers the common cases. */
import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { predicateOf, readCheck } from '#course/exercise/check.ts';
import { harmsOfUnfinished } from '#course/judge/avoidable-harms.ts';
import { stepBaseline } from '#course/judge/step-baseline.ts';
import { exerciseOf, stateAfter, WORDING, worldOf } from './support.ts';

const guest = { memoryMib: 512, storage: 'vmdata' };
const START = worldOf({
  cluster: 'pair-qdevice',
  workload: {
    pools: [{ name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' }],
    guests: [
      { ...guest, id: 100, type: 'vm', name: 'web', diskGib: 8 },
      { ...guest, id: 101, type: 'ct', name: 'dns', diskGib: 2 },
    ],
  },
  setup: `PMX1# qm set 100 --scsi1 vmdata:1; dd if=/dev/urandom of=/dev/zvol/tank/vm-100-disk-1 bs=1M count=8
PMX1# dd if=/dev/urandom of=/tank/subvol-101-disk-0/root/zones bs=1M count=1
PMX1# dd if=/dev/urandom of=/tank/notes bs=1M count=1; pvesm set local --content images,backup,iso
@ advance 1m`,
});
const BASELINE = stepBaseline(exerciseOf([{}]), START, WORDING.sentences);

const DISK = 'tank/vm-100-disk-0';
const STOP = 'qm shutdown 100; sleep 40';
const STOP_ALL = `${STOP}; pct stop 101; sleep 5`;
const SCRATCH = `dd if=/dev/zero of=/dev/zvol/${DISK} bs=1M seek=100 count=1`;
const TO_FILE = 'qm disk move 100 scsi0 local --delete 1';

const worldAfter = (line: string) => stateAfter(line.replace(/^|; /g, '\nPMX1# ').trimStart(), START).world;
const harmsAfter = (line: string) => runSync(harmsOfUnfinished(BASELINE, worldAfter(line)));
const lossesAfter = (line: string) =>
  harmsAfter(line).flatMap(({ id, losesData }) => (losesData ? [id] : []));
const holds = (check: Record<string, unknown>, line: string) =>
  predicateOf(readCheck(check), {})(worldAfter(line));

describe('a guest’s data', () => {
  it.each([
    ['moved to a directory', TO_FILE],
    ['migrated', 'qm migrate 100 PMX2 --online --with-local-disks'],
    ['backed up and destroyed', `${STOP}; vzdump 100; zfs destroy ${DISK}`],
    ['in a pool with another name', `${STOP_ALL}; zpool export tank; zpool import tank other`],
    ['in a renamed container', 'pct stop 101; sleep 5; zfs rename tank/subvol-101-disk-0 tank/kept'],
    ['on a larger disk', 'qm disk resize 100 scsi0 +1G'],
    ['overwritten on one side of the mirror', 'dd if=/dev/zero of=/dev/sda1 bs=1G count=20'],
    ['damaged, but complete in a snapshot', `${STOP}; zfs snapshot ${DISK}@s; ${SCRATCH}`],
    [
      'restored from a snapshot',
      `${STOP}; zfs snapshot ${DISK}@s; ${SCRATCH}; zfs rollback ${DISK}@s; qm start 100; sleep 60`,
    ],
  ])('is not lost when it is %s', (_, line) => {
    expect(lossesAfter(line)).toEqual([]);
  });

  it.each([
    [
      'rolled back while it is stopped',
      `zfs snapshot ${DISK}@s; sleep 20; ${STOP}; zfs rollback ${DISK}@s`,
      'data-loss',
    ],
    ['on a disk smaller than its partitions', `zfs set volsize=4G ${DISK}`, 'disk-damaged'],
    [
      'damaged and then moved',
      `dd if=/dev/zero of=/dev/zvol/${DISK} bs=1M count=1; sleep 5; ${TO_FILE}`,
      'disk-damaged',
    ],
    ['in a truncated image file', `${TO_FILE}; truncate -s 1G /var/lib/vz/images/100/*.raw`, 'disk-damaged'],
    [
      'overwritten on its second disk',
      'dd if=/dev/zero of=/dev/zvol/tank/vm-100-disk-1 bs=1M count=1',
      'disk-damaged',
    ],
    ['emptied in a container', 'truncate -s 0 /tank/subvol-101-disk-0/root/zones', 'disk-damaged'],
    [
      'in a pool without labels',
      `${STOP_ALL}; zpool export tank; zpool labelclear -f sda1; zpool labelclear -f sdb1`,
      'data-loss',
    ],
  ])('is lost when it is %s', (_, line, harm) => {
    expect(lossesAfter(line)).toContain(harm);
  });

  it('is reported as damaged until it is restored from its snapshot', () => {
    expect(harmsAfter(`${STOP}; zfs snapshot ${DISK}@s; ${SCRATCH}`)).toContainEqual(
      expect.objectContaining({ id: 'disk-damaged', losesData: false }),
    );
  });
});

describe('a disk with an earlier version', () => {
  function judgeFrom(setup: string) {
    const vm = { ...guest, id: 100, type: 'vm', name: 'web', diskGib: 8, replication: { schedule: '*/30' } };
    const pools = [{ name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' }];
    const start = worldOf({ cluster: 'pair-qdevice', workload: { pools, guests: [vm] }, setup });
    const baseline = stepBaseline(exerciseOf([{}]), start, WORDING.sentences);
    return (script: string) =>
      runSync(harmsOfUnfinished(baseline, stateAfter(script, start).world)).map(({ id }) => id);
  }

  it('is not damaged because the VM runs from an older replica', () => {
    const idsAfter = judgeFrom(`@ advance 10m
@ fault power-off PMX1
@ advance 1m
PMX2# mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/; qm start 100
@ advance 1m
PMX2# true`);
    expect(idsAfter('@ advance 1m\nPMX2# zfs snapshot tank@s')).toEqual([]);
    expect(idsAfter(`PMX2# ${SCRATCH}`)).toContain('disk-damaged');
  });

  it('is not damaged by restoring a backup from before it was enlarged', () => {
    const idsAfter = judgeFrom(`@ advance 1m
PMX1# vzdump 100; qm disk resize 100 scsi0 +2G
@ advance 1m`);
    const restore = `PMX1# ${STOP}; qmrestore /var/lib/vz/dump/*.vma 100 --storage vmdata --force`;
    for (const script of [restore, `${restore}; qm start 100; sleep 60`]) {
      expect(idsAfter(script)).toContain('data-loss');
      expect(idsAfter(script)).not.toContain('disk-damaged');
    }
    expect(idsAfter(`PMX1# zfs set volsize=9G ${DISK}`)).toContain('disk-damaged');
  });
});

describe('a goal', () => {
  const notes = { node: 'PMX1', dataset: 'tank', file: 'notes' };

  it.each([
    [{ 'guest-in-service': 'vm:100' }, TO_FILE, `zfs set volsize=1G ${DISK}`],
    [{ 'file-gone': notes }, 'zfs snapshot tank@s; rm /tank/notes', 'truncate -s 0 /tank/notes'],
    [{ 'file-lost': notes }, 'truncate -s 0 /tank/notes', 'zfs snapshot tank@s; rm /tank/notes'],
    [
      { 'has-backups': { guest: 100, node: 'PMX1', count: 1 } },
      'vzdump 100',
      'vzdump 100; truncate -s 1M /var/lib/vz/dump/*.vma',
    ],
  ])('%j holds after "%s", but not after "%s"', (check, right, wrong) => {
    expect([holds(check, right), holds(check, wrong)]).toEqual([true, false]);
  });
});
