/** LAB-05: what a RAIDZ leaves of its disks, and how the block size of a volume decides about it. */
import {
  availableBytes,
  dataVdevs,
  referencedBytes,
  reservedBytes,
  reservedShare,
  volumeBlockBytes,
} from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, MIB, STEP } from '../lab-steps.ts';
import { reading } from '../observations.ts';
import { same } from '../options.ts';

const VOLUME = 256 * MIB;

export const lab: Lab = {
  id: 'LAB-05',
  title: { de: 'Nutzkapazität messen', en: 'Measure usable capacity' },
  goal: {
    de: 'Sie messen, wie viel von sechs Disks zu je 1 GiB für VMs bleibt und wie die Blockgröße das beeinflusst.',
    en: 'Measure how much of six 1 GiB disks is left for VMs, and how the block size affects it.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      { de: 'Sechs Dateien von 1 GiB.', en: 'Six files of 1 GiB.' },
      'truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3 /root/f4 /root/f5',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'pool',
      title: { de: 'Ein RAIDZ2 anlegen', en: 'Create a RAIDZ2' },
      caption: {
        de: 'Legen Sie auf PMX1 aus `/root/f0` bis `/root/f5` den RAIDZ2-Pool z2 mit `ashift=12` an. Vergleichen Sie dann `zpool list` und `zfs list`.',
        en: 'On PMX1, create the RAIDZ2 pool z2 from `/root/f0` to `/root/f5` with `ashift=12`. Then compare `zpool list` with `zfs list`.',
      },
      questions: [
        reading(
          'available',
          {
            de: 'Wie viel Platz ist laut `zfs list` in z2 verfügbar?',
            en: 'How much space is available in z2 according to `zfs list`?',
          },
          (world) => ({
            value: availableBytes(world, 'PMX1', 'z2') / MIB / 1024,
            unit: 'GiB',
            tolerance: 0.06,
          }),
          { de: 'Bei AVAIL ist die Parität schon abgezogen.', en: 'AVAIL already excludes parity.' },
        ),
      ],
      say: {
        de: '`zpool list` zeigt die Rohkapazität einschließlich Parität. Planen Sie mit AVAIL aus `zfs list`.',
        en: '`zpool list` shows raw capacity, including parity. Plan with AVAIL from `zfs list`.',
      },
      commands: [
        {
          on: 'PMX1',
          line: 'zpool create -o ashift=12 z2 raidz2 /root/f0 /root/f1 /root/f2 /root/f3 /root/f4 /root/f5',
        },
        { on: 'PMX1', line: 'zpool list z2; zfs list z2' },
      ],
      checks: [
        {
          id: 'shape',
          isMet: (world) => {
            const [vdev, ...others] = dataVdevs(world, 'PMX1', 'z2');
            const isRaidz2 = vdev?.layout.type === 'raidz' && vdev.layout.parity === 2;
            return isRaidz2 && vdev.disks === 6 && others.length === 0;
          },
          ...goal({ de: 'z2 ist ein RAIDZ2 aus sechs Disks', en: 'z2 is a six-disk RAIDZ2' }),
          advice: {
            when: (world) => dataVdevs(world, 'PMX1', 'z2').length > 0,
            text: {
              de: 'z2 ist anders aufgebaut. Setzen Sie den Schritt zurück.',
              en: 'z2 has a different layout. Reset the step.',
            },
          },
        },
        {
          id: 'sectors',
          isMet: (world) => dataVdevs(world, 'PMX1', 'z2').some(({ sectorBytes }) => sectorBytes === 4096),
          ...goal({ de: 'z2 nutzt Sektoren von 4 KiB', en: 'z2 uses 4 KiB sectors' }),
          advice: {
            when: (world) => dataVdevs(world, 'PMX1', 'z2').length > 0,
            text: {
              de: '`ashift` wird beim Anlegen festgelegt. Setzen Sie den Schritt zurück.',
              en: '`ashift` is fixed at creation. Reset the step.',
            },
          },
        },
      ],
      hints: [
        {
          de: '`zpool create` bekommt zuerst den Namen, dann die Art, dann die Disks.',
          en: '`zpool create` takes the pool name, the vdev type and then the disks.',
        },
        {
          de: '`zpool create -o ashift=12 z2 raidz2 DISKS`. `/root/f{0..5}` steht für alle sechs.',
          en: '`zpool create -o ashift=12 z2 raidz2 DISKS`. `/root/f{0..5}` expands to all six.',
        },
      ],
    },
    {
      ...STEP,
      id: 'small',
      title: { de: 'Ein Volume mit kleinen Blöcken anlegen', en: 'Create a volume with small blocks' },
      caption: {
        de: 'Legen Sie mit `zfs create -V` das Volume z2/v8 mit 256 MiB und einer `volblocksize` von 8 KiB an. Fragen Sie dann seine `refreservation` ab.',
        en: 'Use `zfs create -V` to create the 256 MiB volume z2/v8 with a `volblocksize` of 8 KiB. Then check its `refreservation`.',
      },
      questions: [
        reading(
          'reserved',
          { de: 'Wie viel Platz reserviert z2/v8?', en: 'How much space does z2/v8 reserve?' },
          (world) => ({ value: reservedBytes(world, 'PMX1', 'z2/v8') / MIB, unit: 'MiB', tolerance: 2 }),
          { de: 'Das ist mehr als das Doppelte seiner Größe.', en: 'That is more than twice its size.' },
        ),
      ],
      say: {
        de: 'Jeder Block von 8 KiB belegt 24 KiB: je zwei Sektoren für Daten, Parität und Padding.',
        en: 'Each 8 KiB block occupies 24 KiB: two sectors each of data, parity and padding.',
      },
      commands: [
        { on: 'PMX1', line: 'zfs create -V 256M -o volblocksize=8k z2/v8' },
        { on: 'PMX1', line: 'zfs get volsize,refreservation,volblocksize z2/v8' },
      ],
      checks: [
        {
          id: 'double',
          isMet: (world) =>
            volumeBlockBytes(world, 'PMX1', 'z2/v8') === 8192 && reservedShare(world, 'PMX1', 'z2/v8') > 1,
          ...goal({
            de: 'z2/v8 hat Blöcke von 8 KiB und reserviert seinen Platz',
            en: 'z2/v8 has 8 KiB blocks and reserves its space',
          }),
        },
      ],
      hints: [
        {
          de: 'Eigenschaften setzen Sie beim Anlegen mit `-o`. Die Blockgröße lässt sich danach nicht mehr ändern.',
          en: 'Set properties at creation with `-o`. The block size cannot be changed later.',
        },
        {
          de: '`zfs create -V 256M -o volblocksize=8k NAME`, dann `zfs get refreservation NAME`',
          en: '`zfs create -V 256M -o volblocksize=8k NAME`, then `zfs get refreservation NAME`',
        },
      ],
    },
    {
      ...STEP,
      id: 'large',
      title: { de: 'Eine bessere Blockgröße wählen', en: 'Choose a better block size' },
      caption: {
        de: 'Legen Sie das Volume z2/v16 mit 256 MiB an. Wählen Sie die Blockgröße so, dass es höchstens 10 % mehr als seine Größe reserviert.',
        en: 'Create the 256 MiB volume z2/v16. Choose a block size that makes it reserve at most 10 % more than its size.',
      },
      say: {
        de: 'Auch ein Block von 16 KiB belegt sechs Sektoren, nur sind jetzt vier davon Daten. Deshalb ist 16 KiB seit OpenZFS 2.2 die Vorgabe.',
        en: 'A block of 16 KiB takes six sectors too, but four of them are data now. This is why 16 KiB has been the default since OpenZFS 2.2.',
      },
      commands: [
        { on: 'PMX1', line: 'zfs create -V 256M -o volblocksize=16k z2/v16' },
        { on: 'PMX1', line: 'zfs get volsize,refreservation,volblocksize z2/v16' },
      ],
      checks: [
        {
          id: 'lean',
          isMet: (world) => {
            const share = reservedShare(world, 'PMX1', 'z2/v16');
            return share >= 1 && share < 1.1;
          },
          ...goal({
            de: 'z2/v16 reserviert 100 bis 110 % seiner Größe',
            en: 'z2/v16 reserves 100 to 110 % of its size',
          }),
        },
      ],
      hints: [
        {
          de: 'Verwenden Sie größere Blöcke. Thin Provisioning (`-s`) hilft nicht: Die Daten belegen später genauso viel.',
          en: 'Use larger blocks. Thin provisioning (`-s`) does not help: the data takes just as much space later.',
        },
        same('`zfs create -V 256M -o volblocksize=16k NAME`'),
      ],
    },
  ],
  wrongTurn: {
    at: 'small',
    step: {
      ...STEP,
      id: 'thin',
      title: { de: 'Thin Provisioning mit kleinen Blöcken', en: 'Thin provisioning with small blocks' },
      caption: {
        de: 'Eine alte Anleitung empfiehlt 8 KiB. Das Volume nutzt Thin Provisioning, also fällt nichts auf, bis die VM es füllt.',
        en: 'An old guide recommends 8 KiB. The volume is thin-provisioned, so nobody notices until the VM fills it.',
      },
      say: {
        de: '256 MiB Daten belegen über 500. Und `volblocksize` lässt sich nachträglich nicht ändern.',
        en: '256 MiB of data take more than 500. And `volblocksize` cannot be changed afterwards.',
      },
      commands: [
        { on: 'PMX1', line: 'zfs create -s -V 256M -o volblocksize=8k z2/vm' },
        { on: 'PMX1', line: 'dd if=/dev/urandom of=/dev/zvol/z2/vm bs=1M count=256' },
        { on: 'PMX1', line: 'sync; zfs list -o name,volsize,refer z2/vm' },
        { on: 'PMX1', line: 'zfs set volblocksize=16k z2/vm' },
      ],
      checks: [
        {
          id: 'double',
          isMet: (world) => referencedBytes(world, 'PMX1', 'z2/vm') > 1.9 * VOLUME,
          reason: {
            de: 'Das Volume belegt nicht das Doppelte.',
            en: 'The volume does not take twice its size.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'rewrite',
      title: { de: 'Umkopieren', en: 'Copy it over' },
      caption: {
        de: 'Stoppen Sie die VM, kopieren Sie den Inhalt in ein neues Volume mit Blöcken von 16 KiB und löschen Sie das alte.',
        en: 'Stop the VM, copy the contents to a new volume with 16 KiB blocks and delete the old one.',
      },
      say: {
        de: 'In Proxmox VE erledigt das `qm disk move`, sogar bei laufender VM: auf einen anderen Storage, bei dem 16k eingetragen ist.',
        en: 'In Proxmox VE, `qm disk move` does this, even while the VM is running: to another storage that is set to 16k.',
      },
      commands: [
        { on: 'PMX1', line: 'zfs create -s -V 256M -o volblocksize=16k z2/new' },
        { on: 'PMX1', line: 'dd if=/dev/zvol/z2/vm of=/dev/zvol/z2/new bs=1M' },
        { on: 'PMX1', line: 'sync; zfs destroy z2/vm; zfs rename z2/new z2/vm' },
      ],
      checks: [
        {
          id: 'lean',
          isMet: (world) => {
            const bytes = referencedBytes(world, 'PMX1', 'z2/vm');
            return bytes > 0.9 * VOLUME && bytes < 1.1 * VOLUME;
          },
          reason: {
            de: 'Das Volume belegt noch mehr, als darin steht.',
            en: 'The volume still takes more than it holds.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Die Blockgröße neuer VM-Disks steht am Storage: Datacenter → Storage → Block Size. Legen Sie sie fest, bevor die erste VM entsteht.',
    en: 'The commands are the same. The block size of new VM disks is a storage setting: Datacenter → Storage → Block Size. Decide on it before you create the first VM.',
  },
};
