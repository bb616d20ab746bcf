/** L7.1: one storage entry for two pools, which is what lets a guest live on either node. */
import { hasPveFile, isPoolHealthy, isStorageActive } from '../../src/course/exercise/facts/cluster.ts';
import { survivesAnyDisk } from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, STEP } from '../lab-steps.ts';
import { CREATE_POOL } from '../live-demo/share-storage.ts';
import { same } from '../options.ts';

const ADD_STORAGE = 'pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1';

export const lab: Lab = {
  id: 'L7.1',
  title: { de: 'Einen Storage für zwei Pools einrichten', en: 'Set up one storage for two pools' },
  goal: {
    de: 'Damit ein Gast auf beiden Nodes laufen kann, müssen Pool und Storage auf beiden gleich heißen. Das richten Sie ein.',
    en: 'A guest can run on either node only if the pool and storage have the same names on both. Set this up.',
  },
  scenario: 'pair-qdevice',
  before: [
    found('PMX1', { de: 'PMX1 hat einen Pool tank.', en: 'PMX1 has a pool tank.' }, CREATE_POOL, 'clear'),
  ],
  steps: [
    {
      ...STEP,
      id: 'pool',
      title: { de: 'Den zweiten Pool anlegen', en: 'Create the second pool' },
      caption: {
        de: 'Sehen Sie mit `zpool status` nach, wie der Pool auf PMX1 heißt. Legen Sie auf PMX2 einen gleichnamigen Mirror aus nvme-A und nvme-B in `/dev/disk/by-id` an.',
        en: 'Run `zpool status` to find the name of the pool on PMX1. On PMX2, create a mirror with the same name from nvme-A and nvme-B in `/dev/disk/by-id`.',
      },
      say: {
        de: 'Die Pools sind voneinander unabhängig. Über den gemeinsamen Namen kann ein Storage-Eintrag beide ansprechen.',
        en: 'The pools are independent. Because they share a name, one storage entry can refer to both.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool status tank' },
        { on: 'PMX2', line: CREATE_POOL },
      ],
      checks: [
        {
          id: 'twin',
          isMet: (world) => isPoolHealthy(world, 'PMX2', 'tank') && survivesAnyDisk(world, 'PMX2', 'tank'),
          ...goal({
            de: 'PMX2 hat einen gespiegelten Pool gleichen Namens',
            en: 'PMX2 has a mirrored pool with the same name',
          }),
        },
      ],
      hints: [
        {
          de: '`zpool status` auf PMX1, `zpool create` auf PMX2.',
          en: '`zpool status` on PMX1, `zpool create` on PMX2.',
        },
        { de: `Auf PMX2: \`${CREATE_POOL}\``, en: `On PMX2: \`${CREATE_POOL}\`` },
      ],
    },
    {
      ...STEP,
      id: 'storage',
      title: { de: 'Den Storage eintragen', en: 'Add the storage' },
      caption: {
        de: 'Tragen Sie den Pool mit `pvesm add` als Storage vmdata vom Typ `zfspool` für beide Nodes ein.',
        en: 'Use `pvesm add` to add the pool as the `zfspool` storage vmdata for both nodes.',
      },
      say: {
        de: '`pvesm status` zeigt den Storage auf beiden Nodes als aktiv. Ein Gast findet `vmdata:vm-100-disk-0` auf jedem Node, auf den die Disk repliziert wurde.',
        en: '`pvesm status` shows the storage as active on both nodes. A guest finds `vmdata:vm-100-disk-0` on any node that the disk has been replicated to.',
      },
      commands: [
        { on: 'PMX1', line: `${ADD_STORAGE} --nodes PMX1,PMX2` },
        { on: 'PMX1', line: 'pvesm status' },
        { on: 'PMX2', line: 'pvesm status' },
      ],
      checks: [
        ...(['PMX1', 'PMX2'] as const).map((host) => ({
          id: host,
          isMet: (world: Parameters<typeof isStorageActive>[0]) => isStorageActive(world, host, 'vmdata'),
          ...goal({ de: `vmdata ist auf ${host} aktiv`, en: `vmdata is active on ${host}` }),
        })),
      ],
      hints: [
        {
          de: 'Die Storage-Konfiguration gilt clusterweit. Ein Befehl auf einem Node genügt.',
          en: 'The storage configuration is cluster-wide. One command on either node is enough.',
        },
        same('`pvesm add zfspool NAME --pool POOL --content images,rootdir --sparse 1 --nodes PMX1,PMX2`'),
      ],
    },
  ],
  wrongTurn: {
    at: 'storage',
    step: {
      ...STEP,
      id: 'two-names',
      title: { de: 'Ein eigener Storage pro Node', en: 'A separate storage per node' },
      caption: {
        de: 'Zwei Pools, also zwei Einträge: vmdata1 für PMX1, vmdata2 für PMX2. VM 100 bekommt ihre Disk auf vmdata1 und soll später umziehen.',
        en: 'Someone adds vmdata1 for PMX1 and vmdata2 for PMX2, puts VM 100 on vmdata1 and later tries to migrate it.',
      },
      say: {
        de: '„storage vmdata1 is not available on node PMX2“: Die VM kann weder umziehen noch repliziert werden. Auffallen würde es oft erst beim Ausfall.',
        en: '“storage vmdata1 is not available on node PMX2”: the VM cannot be migrated or replicated. This often goes unnoticed until a node fails.',
      },
      commands: [
        { on: 'PMX1', line: `${ADD_STORAGE.replace('vmdata', 'vmdata1')} --nodes PMX1` },
        { on: 'PMX1', line: `${ADD_STORAGE.replace('vmdata', 'vmdata2')} --nodes PMX2` },
        { on: 'PMX1', line: 'qm create 100 --name test --scsi0 vmdata1:1' },
        { on: 'PMX1', line: 'qm migrate 100 PMX2' },
      ],
      checks: [
        {
          id: 'stuck',
          isMet: (world) => hasPveFile(world, 'PMX1', 'nodes/PMX1/qemu-server/100.conf'),
          reason: { de: 'VM 100 ist nicht mehr auf PMX1.', en: 'VM 100 is no longer on PMX1.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'one-name',
      title: { de: 'Auf einen Storage umstellen', en: 'Switch to one storage ID' },
      caption: {
        de: 'Legen Sie den gemeinsamen Eintrag an, und schieben Sie die Disk hinüber. Danach können die beiden anderen Einträge weg.',
        en: 'Add a storage for both nodes and move the disk to it. Then remove the other two entries.',
      },
      say: {
        de: 'Jetzt zieht die VM um. Das Verschieben hat die ganze Disk kopiert, obwohl sie im selben Pool blieb: Bei großen VMs dauert das lange.',
        en: 'The VM can now migrate. The move copied the whole disk within the same pool, which takes a long time for large VMs.',
      },
      commands: [
        { on: 'PMX1', line: `${ADD_STORAGE} --nodes PMX1,PMX2` },
        { on: 'PMX1', line: 'qm disk move 100 scsi0 vmdata --delete' },
        { on: 'PMX1', line: 'pvesm remove vmdata1; pvesm remove vmdata2' },
        { on: 'PMX1', line: 'qm migrate 100 PMX2' },
      ],
      checks: [
        {
          id: 'moved',
          isMet: (world) => hasPveFile(world, 'PMX1', 'nodes/PMX2/qemu-server/100.conf'),
          reason: { de: 'VM 100 ist noch nicht auf PMX2.', en: 'VM 100 is not on PMX2 yet.' },
        },
      ],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben, nur heißen Ihre Disks anders: `ls -l /dev/disk/by-id`. Wer Proxmox VE auf ZFS installiert hat, findet auf beiden Nodes schon `rpool` und den Storage `local-zfs`; er erfüllt denselben Zweck.',
    en: 'The commands are the same, but your disks have different names: `ls -l /dev/disk/by-id`. If you installed Proxmox VE on ZFS, both nodes have `rpool` and the storage `local-zfs` already; that serves the same purpose.',
  },
};
