/** LAB-06: one more disk for a RAIDZ, and why `add` is not `attach`. */
import {
  dataVdevs,
  isInPresentWidth,
  referencedBytes,
  survivesAnyDisk,
} from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, MIB, STEP } from '../lab-steps.ts';

export const lab: Lab = {
  id: 'LAB-06',
  title: { de: 'RAIDZ um eine Disk erweitern', en: 'Expand RAIDZ by one disk' },
  goal: {
    de: 'Ein RAIDZ aus drei Disks bekommt eine vierte, im laufenden Betrieb. Der naheliegende Befehl ist der falsche.',
    en: 'Add a fourth disk to a three-disk RAIDZ while it is in use. The obvious command is the wrong one.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  needsNewest: true,
  before: [
    found(
      'PMX1',
      {
        de: 'Pool r1 aus drei Dateien, zwei weitere sind frei.',
        en: 'Pool r1 of three files, two more are free.',
      },
      'truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3 /root/f4',
      'zpool create -o ashift=12 r1 raidz1 /root/f0 /root/f1 /root/f2',
      'dd if=/dev/urandom of=/r1/data bs=1M count=300; sync',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'attach',
      title: { de: 'Die vierte Disk anhängen', en: 'Attach the fourth disk' },
      caption: {
        de: 'Der Pool r1 auf PMX1 ist ein RAIDZ1 aus drei Dateien. Erweitern Sie diesen vdev um `/root/f3` und warten Sie, bis die Daten verteilt sind.',
        en: 'The pool r1 on PMX1 is a RAIDZ1 made of three files. Expand this vdev with `/root/f3` and wait until the data is redistributed.',
      },
      say: {
        de: 'Der vdev hat jetzt vier Disks und weiterhin einfache Parität.',
        en: 'The vdev now has four disks and still uses single parity.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool attach r1 raidz1-0 /root/f3' },
        { on: 'PMX1', line: 'zpool wait -t raidz_expand r1' },
        { on: 'PMX1', line: 'zpool status r1' },
      ],
      checks: [
        {
          id: 'four',
          isMet: (world) => dataVdevs(world, 'PMX1', 'r1').some(({ disks }) => disks === 4),
          ...goal({ de: 'Das RAIDZ nutzt vier Disks', en: 'The RAIDZ uses four disks' }),
        },
        {
          id: 'single',
          isMet: (world) =>
            dataVdevs(world, 'PMX1', 'r1').length === 1 && referencedBytes(world, 'PMX1', 'r1') > 250 * MIB,
          reason: {
            de: 'Der Pool besteht nicht mehr aus einem einzigen RAIDZ, oder seine Daten fehlen. Setzen Sie den Schritt zurück.',
            en: 'The pool is no longer a single RAIDZ, or its data is missing. Reset the step.',
          },
        },
      ],
      hints: [
        {
          de: '`attach` erweitert einen bestehenden vdev. `add` legt einen neuen an.',
          en: '`attach` expands an existing vdev. `add` creates a new one.',
        },
        {
          de: '`zpool attach POOL VDEV DISK`. Wie der vdev heißt, steht in `zpool status`.',
          en: '`zpool attach POOL VDEV DISK`. `zpool status` has the name of the vdev.',
        },
      ],
    },
    {
      ...STEP,
      id: 'rewrite',
      title: { de: 'Alte Daten neu schreiben', en: 'Rewrite the old data' },
      caption: {
        de: 'Alte Blöcke haben noch einen Teil Parität auf zwei Teile Daten. Schreiben Sie `/r1/data` mit `zfs rewrite` neu, damit die Datei die neue Breite nutzt.',
        en: 'Old blocks still have one part parity to two parts data. Run `zfs rewrite` on `/r1/data` so that the file uses the new width.',
      },
      say: {
        de: 'ALLOC in `zpool list` sinkt dadurch um fast 40 MiB. Nötig ist das nicht: Alte Blöcke bleiben lesbar und geschützt, sie belegen nur mehr Platz.',
        en: 'This lowers ALLOC in `zpool list` by almost 40 MiB. It is optional: old blocks stay readable and protected, but use more space.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool list r1' },
        { on: 'PMX1', line: 'zfs rewrite /r1/data; sync' },
        { on: 'PMX1', line: 'zpool list r1' },
      ],
      checks: [
        {
          id: 'anew',
          isMet: (world) => isInPresentWidth(world, 'PMX1', 'r1'),
          ...goal({ de: 'Alle Blöcke nutzen die neue Breite', en: 'All blocks use the new width' }),
        },
      ],
      hints: [
        {
          de: '`cp` genügt nicht: Ohne `--reflink=never` verweist die Kopie auf die alten Blöcke.',
          en: '`cp` is not enough: without `--reflink=never`, the copy points to the old blocks.',
        },
        { de: '`zfs rewrite DATEI`', en: '`zfs rewrite FILE`' },
      ],
    },
  ],
  wrongTurn: {
    at: 'attach',
    step: {
      ...STEP,
      id: 'add',
      title: { de: 'add statt attach', en: 'add instead of attach' },
      caption: {
        de: 'Jemand versucht `zpool add`. ZFS lehnt ab, also erzwingt er es mit `-f`.',
        en: 'Someone tries `zpool add`. ZFS refuses, so they force it with `-f`.',
      },
      say: {
        de: 'Jetzt steht neben dem RAIDZ eine einzelne Disk ohne jeden Schutz. Fällt sie aus, ist der ganze Pool verloren. Entfernen lässt sie sich auch nicht mehr.',
        en: 'Now there is a single disk beside the RAIDZ, without any protection. If it fails, the whole pool is lost. Nor can it be removed any more.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool add r1 /root/f3' },
        { on: 'PMX1', line: 'zpool add -f r1 /root/f3' },
        { on: 'PMX1', line: 'zpool remove r1 /root/f3' },
      ],
      checks: [
        {
          id: 'bare',
          isMet: (world) =>
            dataVdevs(world, 'PMX1', 'r1').length === 2 && !survivesAnyDisk(world, 'PMX1', 'r1'),
          reason: {
            de: 'Der Pool übersteht noch den Ausfall jeder Disk.',
            en: 'The pool still survives the loss of any disk.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'partner',
      title: { de: 'Den Schaden begrenzen', en: 'Limit the damage' },
      caption: {
        de: 'Die einzelne Disk bekommt einen Partner und wird zum Mirror.',
        en: 'The single disk gets a partner and becomes a mirror.',
      },
      say: {
        de: 'Der Pool ist wieder redundant, mischt aber RAIDZ und Mirror. Das behebt nur ein neuer Pool. Prüfen Sie Änderungen vorab mit `zpool add -n`.',
        en: 'The pool is redundant again, but mixes RAIDZ and a mirror. Only a new pool fixes that. Preview changes with `zpool add -n`.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool attach r1 /root/f3 /root/f4' },
        { on: 'PMX1', line: 'zpool status r1' },
      ],
      checks: [
        {
          id: 'safe',
          isMet: (world) => survivesAnyDisk(world, 'PMX1', 'r1'),
          reason: {
            de: 'Der Pool übersteht noch nicht den Ausfall jeder Disk.',
            en: 'The pool does not survive the loss of any disk yet.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben, ab OpenZFS 2.3 (Proxmox VE 9). Bei echten Disks dauert das Verteilen Stunden bis Tage. Der Pool arbeitet weiter, und ein Neustart unterbricht es nur. `zfs rewrite` wirkt nur auf Dateien: VM-Disks sind zvols, verschieben Sie sie auf einen anderen Storage und zurück. Neu geschriebene Dateien überträgt die nächste Replikation vollständig, außer mit `-P` (ab OpenZFS 2.4).',
    en: 'You need OpenZFS 2.3 (Proxmox VE 9) or later. On real disks, expansion takes hours or days. The pool stays online, and expansion resumes after a reboot. `zfs rewrite` works only on files. VM disks are zvols, so move them to another storage and back. The next replication run sends rewritten files in full, unless you use `-P` (OpenZFS 2.4 or later).',
  },
};
