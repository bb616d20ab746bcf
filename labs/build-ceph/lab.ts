/** L10.1: Ceph put together from its parts: monitors, OSDs, a pool. */
import {
  agreeingMonitors,
  copiesOfWrites,
  hostsWithDisks,
  neededCopies,
} from '../../src/course/exercise/facts/ceph.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { goal, STEP } from '../lab-steps.ts';
import { same } from '../options.ts';

const NODES = ['PMX1', 'PMX2', 'PMX3'] as const;
const POOL = 'vm_nvme';
const CREATE_POOL = `pveceph pool create ${POOL} --size 3 --min_size 2`;

const isOnThreeHosts = {
  id: 'hosts',
  isMet: (world) => hostsWithDisks(world, 'PMX1') === 3,
  ...goal({ de: 'Jeder der drei Nodes hat ein OSD', en: 'Each of the three nodes has an OSD' }),
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'L10.1',
  title: { de: 'Einen Ceph-Cluster aufbauen', en: 'Build a Ceph cluster' },
  goal: {
    de: 'Sie legen Monitore, OSDs und einen Pool an und verfolgen das Ergebnis mit `ceph -s`.',
    en: 'Create monitors, OSDs and a pool, and follow your progress with `ceph -s`.',
  },
  scenario: 'trio-ceph-installed',
  before: [],
  steps: [
    {
      ...STEP,
      id: 'monitors',
      title: { de: 'Monitore anlegen', en: 'Create the monitors' },
      caption: {
        de: 'Ceph ist installiert, aber nicht eingerichtet. Initialisieren Sie es auf PMX1 mit `pveceph init` für das Netz 10.10.20.0/24. Legen Sie dann auf jedem Node einen Monitor an.',
        en: 'Ceph is installed but not configured. Run `pveceph init` on PMX1 for the network 10.10.20.0/24. Then create a monitor on each node.',
      },
      say: {
        de: 'Zwei der drei Monitore bilden eine Mehrheit. Speichern kann Ceph noch nichts: „OSD count 0“.',
        en: 'Two of the three monitors form a majority. Ceph cannot store anything yet: “OSD count 0”.',
      },
      commands: [
        { on: 'PMX1', line: 'pveceph init --network 10.10.20.0/24' },
        ...NODES.map((on) => ({ on, line: 'pveceph mon create' })),
        { on: 'PMX1', line: 'pveceph status' },
      ],
      checks: [
        {
          id: 'majority',
          isMet: (world) => agreeingMonitors(world, 'PMX1') === 3,
          ...goal({ de: 'Drei Monitore sind im Quorum', en: 'Three monitors are in quorum' }),
        },
      ],
      hints: [
        {
          de: '`pveceph init` läuft einmal für den ganzen Cluster, `pveceph mon create` auf jedem Node.',
          en: '`pveceph init` runs once for the whole cluster, `pveceph mon create` on each node.',
        },
        {
          de: 'Auf PMX1: `pveceph init --network NETZ`. Dann auf jedem Node: `pveceph mon create`',
          en: 'On PMX1: `pveceph init --network NETWORK`. Then on each node: `pveceph mon create`',
        },
      ],
    },
    {
      ...STEP,
      id: 'disks',
      title: { de: 'OSDs anlegen', en: 'Create the OSDs' },
      caption: {
        de: 'Legen Sie auf jedem Node mit `pveceph` ein OSD (Object Storage Daemon) auf `/dev/nvme0n1` an.',
        en: 'On each node, use `pveceph` to create an OSD (object storage daemon) on `/dev/nvme0n1`.',
      },
      say: {
        de: '`ceph osd tree` zeigt jetzt ein OSD pro Host. CRUSH verteilt die Kopien über diese Hosts.',
        en: '`ceph osd tree` now shows one OSD per host. CRUSH distributes the copies across these hosts.',
      },
      commands: [
        ...NODES.map((on) => ({ on, line: 'pveceph osd create /dev/nvme0n1' })),
        { on: 'PMX1', line: 'ceph osd tree' },
      ],
      checks: [isOnThreeHosts],
      hints: [
        {
          de: 'Der Befehl wirkt nur auf dem lokalen Node. Sie brauchen ihn also dreimal.',
          en: 'The command only affects the local node, so run it three times.',
        },
        { de: '`pveceph osd create /dev/nvme0n1`', en: '`pveceph osd create /dev/nvme0n1`' },
      ],
    },
    {
      ...STEP,
      id: 'pool',
      title: { de: 'Einen Pool anlegen', en: 'Create a pool' },
      caption: {
        de: `Legen Sie mit \`pveceph\` den Pool ${POOL} an. Er soll drei Kopien halten und Schreibzugriffe annehmen, solange zwei verfügbar sind.`,
        en: `Use \`pveceph\` to create the pool ${POOL}. It should keep three copies and accept writes while at least two are available.`,
      },
      say: {
        de: 'Alle Placement Groups sind active+clean. Ceph bestätigt einen Schreibzugriff erst, wenn drei Nodes ihn gespeichert haben.',
        en: 'All placement groups are active+clean. Ceph acknowledges a write only after three nodes have stored it.',
      },
      commands: [
        { on: 'PMX1', line: CREATE_POOL },
        { on: 'PMX1', line: 'ceph -s' },
      ],
      checks: [
        {
          id: 'copies',
          isMet: (world) => copiesOfWrites(world, 'PMX1', POOL) === 3,
          ...goal({ de: `${POOL} speichert drei Kopien`, en: `${POOL} stores three copies` }),
        },
        {
          id: 'needed',
          isMet: (world) => neededCopies(world, 'PMX1', POOL) === 2,
          ...goal({ de: 'Zum Schreiben sind zwei Kopien nötig', en: 'Writes require two copies' }),
        },
      ],
      hints: [
        {
          de: 'Die beiden Zahlen heißen `size` und `min_size`.',
          en: 'The two numbers are called `size` and `min_size`.',
        },
        same('`pveceph pool create NAME --size 3 --min_size 2`'),
      ],
    },
  ],
  wrongTurn: {
    at: 'disks',
    step: {
      ...STEP,
      id: 'one-host',
      title: { de: 'Alle Disks in einem Node', en: 'All disks in one node' },
      caption: {
        de: 'In PMX1 sind drei Disks frei, also entstehen dort drei OSDs. Drei OSDs, drei Kopien, das müsste passen.',
        en: 'PMX1 has three free disks, so someone creates all three OSDs there.',
      },
      say: {
        de: 'Der Pool nimmt kein Byte an. Zwei Kopien im selben Server wären mit ihm verloren, deshalb legt CRUSH dort nur eine ab, und eine ist weniger als `min_size`.',
        en: 'The pool does not accept a single byte. Two copies in the same server would be lost with it, so CRUSH puts only one there, and one is less than `min_size`.',
      },
      commands: [
        ...['nvme0n1', 'nvme1n1', 'sda'].map((disk) => ({
          on: 'PMX1',
          line: `pveceph osd create /dev/${disk}`,
        })),
        { on: 'PMX1', line: CREATE_POOL },
        { on: 'PMX1', line: 'ceph -s' },
      ],
      checks: [
        {
          id: 'inactive',
          isMet: (world) => hostsWithDisks(world, 'PMX1') === 1 && copiesOfWrites(world, 'PMX1', POOL) === 0,
          reason: {
            de: 'Der Pool nimmt Daten an, oder es haben mehrere Nodes ein OSD.',
            en: 'The pool accepts data, or more than one node has an OSD.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'spread',
      title: { de: 'Auf die Nodes verteilen', en: 'Spread them over the nodes' },
      caption: {
        de: 'Geben Sie PMX2 und PMX3 je ein OSD. Mehr ist nicht zu tun.',
        en: 'Give PMX2 and PMX3 an OSD each. There is nothing else to do.',
      },
      say: {
        de: 'Ceph verteilt von selbst neu. Planen Sie trotzdem gleich viel Platz je Node: Der kleinste bestimmt, was in drei Kopien passt.',
        en: 'Ceph rebalances automatically. Still, give each node the same capacity: the smallest node limits the pool.',
      },
      commands: (['PMX2', 'PMX3'] as const).map((on) => ({ on, line: 'pveceph osd create /dev/nvme0n1' })),
      checks: [
        isOnThreeHosts,
        {
          id: 'written',
          isMet: (world) => copiesOfWrites(world, 'PMX1', POOL) === 3,
          reason: {
            de: 'Änderungen liegen noch nicht auf drei Disks.',
            en: 'Writes are not stored on three disks yet.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Dieselben Befehle, nach `pveceph install` auf jedem Node. Ein OSD löscht die Disk, die Sie nennen. Rechnen Sie mit einem eigenen Netz ab 10 Gbit/s und mit Enterprise-SSDs; mit Consumer-SSDs wird jeder synchrone Schreibzugriff zäh.',
    en: 'Run `pveceph install` on each node first. Creating an OSD erases the disk. Plan for a dedicated network of at least 10 Gbit/s and enterprise SSDs; consumer SSDs make synchronous writes slow.',
  },
};
