/** LAB-07: a pool gets smaller where that is possible, and moves house where it is not. */
import {
  dataVdevs,
  hasMember,
  hasPool,
  referencedBytes,
  survivesAnyDisk,
} from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, MIB, STEP } from '../lab-steps.ts';
import { same } from '../options.ts';

export const lab: Lab = {
  id: 'LAB-07',
  title: { de: 'vdev entfernen – oder nicht', en: 'Remove a vdev – or not' },
  goal: {
    de: 'Sie verkleinern einen Pool aus Mirrors im laufenden Betrieb und versuchen dasselbe mit einem RAIDZ.',
    en: 'Shrink a pool of mirrors while it is in use, then try the same with a RAIDZ.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      {
        de: 'Pool m2 aus zwei Mirrors, Pool r1 als RAIDZ1.',
        en: 'Pool m2 of two mirrors, pool r1 as RAIDZ1.',
      },
      'truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3 /root/f4 /root/f5 /root/f6',
      'zpool create -o ashift=12 m2 mirror /root/f0 /root/f1 mirror /root/f2 /root/f3',
      'zpool create -o ashift=12 r1 raidz1 /root/f4 /root/f5 /root/f6',
      'dd if=/dev/urandom of=/m2/data bs=1M count=200',
      'dd if=/dev/urandom of=/r1/data bs=1M count=100; sync',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'remove',
      title: { de: 'Einen Mirror entfernen', en: 'Remove a mirror' },
      caption: {
        de: 'Der Pool m2 auf PMX1 besteht aus zwei Mirrors. Entfernen Sie den vdev mirror-1. `/m2/data` muss erhalten bleiben.',
        en: 'The pool m2 on PMX1 consists of two mirrors. Remove the vdev mirror-1 and keep `/m2/data` intact.',
      },
      say: {
        de: 'ZFS hat die Daten auf den anderen Mirror kopiert und die Disks freigegeben. Eine Tabelle im RAM verweist auf die neuen Orte.',
        en: 'ZFS copied the data to the other mirror and released the disks. A table in memory maps the old locations to the new ones.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool remove -n m2 mirror-1' },
        { on: 'PMX1', line: 'zpool remove -w m2 mirror-1' },
        { on: 'PMX1', line: 'zpool status m2' },
      ],
      checks: [
        {
          id: 'one',
          isMet: (world) =>
            dataVdevs(world, 'PMX1', 'm2').length === 1 && survivesAnyDisk(world, 'PMX1', 'm2'),
          ...goal({ de: 'm2 besteht aus genau einem Mirror', en: 'm2 consists of exactly one mirror' }),
        },
        {
          id: 'data',
          isMet: (world) => referencedBytes(world, 'PMX1', 'm2') > 190 * MIB,
          reason: {
            de: 'Im Pool m2 fehlen Daten. Setzen Sie den Schritt zurück.',
            en: 'Data is missing from m2. Reset the step.',
          },
        },
        {
          id: 'right-one',
          isMet: (world) => ['/root/f0', '/root/f1'].every((disk) => hasMember(world, 'PMX1', 'm2', disk)),
          reason: {
            de: 'Aus m2 fehlen Disks von mirror-0. Setzen Sie den Schritt zurück.',
            en: 'Disks of mirror-0 are missing in m2. Reset the step.',
          },
        },
      ],
      hints: [
        {
          de: '`zpool list -v m2` zeigt, ob die Daten auf den anderen Mirror passen.',
          en: '`zpool list -v m2` shows whether the data fits on the other mirror.',
        },
        same('`zpool remove -w POOL VDEV`'),
      ],
    },
    {
      ...STEP,
      id: 'move',
      title: { de: 'Daten aus einem RAIDZ umziehen', en: 'Move data off a RAIDZ' },
      caption: {
        de: 'Versuchen Sie, raidz1-0 aus dem Pool r1 zu entfernen. Kopieren Sie dann die Daten per Snapshot ins Dataset m2/r1 und löschen Sie den Pool r1.',
        en: 'Try to remove raidz1-0 from the pool r1. Then use a snapshot to copy the data to the dataset m2/r1, and destroy the pool r1.',
      },
      say: {
        de: '„out of space“ führt in die Irre: Aus einem Pool mit RAIDZ lässt sich grundsätzlich kein Daten-vdev entfernen. Es bleibt der Umzug, und dafür braucht man Platz an anderer Stelle.',
        en: '“out of space” is misleading: you can never remove a data vdev from a pool that contains RAIDZ. You have to copy the data elsewhere.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool remove r1 raidz1-0' },
        { on: 'PMX1', line: 'zfs snapshot r1@move' },
        { on: 'PMX1', line: 'zfs send r1@move | zfs recv m2/r1' },
        { on: 'PMX1', line: 'ls /m2/r1' },
        { on: 'PMX1', line: 'zpool destroy r1' },
      ],
      checks: [
        {
          id: 'moved',
          isMet: (world) => referencedBytes(world, 'PMX1', 'm2/r1') > 90 * MIB,
          ...goal({ de: 'm2/r1 enthält die Daten von r1', en: 'm2/r1 holds the data from r1' }),
          advice: {
            when: (world) => !hasPool(world, 'PMX1', 'r1'),
            text: {
              de: 'Sie haben r1 gelöscht, bevor die Daten kopiert waren. Setzen Sie den Schritt zurück.',
              en: 'You destroyed r1 before its data was copied. Reset the step.',
            },
          },
        },
        {
          id: 'gone',
          isMet: (world) => !hasPool(world, 'PMX1', 'r1'),
          ...goal({ de: 'Der Pool r1 ist gelöscht', en: 'The pool r1 is destroyed' }),
        },
      ],
      hints: [
        {
          de: 'Kopieren Sie mit `zfs send` und `zfs recv`. Löschen Sie den Pool erst danach.',
          en: 'Copy with `zfs send` and `zfs recv` before you destroy the pool.',
        },
        same('`zfs snapshot r1@NAME`, `zfs send r1@NAME | zfs recv m2/r1`, `zpool destroy r1`'),
      ],
    },
  ],
  wrongTurn: {
    at: 'remove',
    step: {
      ...STEP,
      id: 'detach',
      title: { de: 'detach statt remove', en: 'detach instead of remove' },
      caption: {
        de: 'Jemand will eine einzelne Disk entfernen. `remove` lehnt ab, `detach` tut es ohne Rückfrage.',
        en: 'Someone wants to take out a single disk. `remove` refuses, but `detach` does it without asking.',
      },
      say: {
        de: 'Der Pool ist so groß wie vorher, aber von mirror-1 ist nur eine Hälfte übrig. Fällt sie aus, ist alles verloren, auch was auf mirror-0 liegt.',
        en: 'The pool is as large as before, but only one half of mirror-1 is left. If it fails, everything is lost, even what is on mirror-0.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool remove m2 /root/f2' },
        { on: 'PMX1', line: 'zpool detach m2 /root/f2' },
        { on: 'PMX1', line: 'zpool status m2' },
      ],
      checks: [
        {
          id: 'bare',
          isMet: (world) => !survivesAnyDisk(world, 'PMX1', 'm2'),
          reason: {
            de: 'Der Pool übersteht noch den Ausfall jeder Disk.',
            en: 'The pool still survives the loss of any disk.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'attach',
      title: { de: 'Wieder anhängen', en: 'Attach it again' },
      caption: {
        de: 'Hängen Sie die Disk wieder an die, die übrig ist, und warten Sie den Resilver ab.',
        en: 'Attach the disk to the one that is left, and wait for the resilver.',
      },
      say: {
        de: '`detach` nimmt einem Mirror eine Disk, `remove` dem Pool einen ganzen vdev.',
        en: '`detach` takes a disk from a mirror, `remove` takes a whole vdev from the pool.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool attach -w m2 /root/f3 /root/f2' },
        { on: 'PMX1', line: 'zpool status m2' },
      ],
      checks: [
        {
          id: 'safe',
          isMet: (world) => survivesAnyDisk(world, 'PMX1', 'm2'),
          reason: {
            de: 'Der Pool übersteht noch nicht den Ausfall jeder Disk.',
            en: 'The pool does not survive the loss of any disk yet.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Es geht nur, wenn kein vdev des Pools ein RAIDZ ist und alle dasselbe `ashift` haben. Ziehen Sie die Disks erst, wenn `zpool status` sie nicht mehr nennt.',
    en: 'The commands are the same. It only works if no vdev of the pool is a RAIDZ and all have the same `ashift`. Pull the disks only once `zpool status` no longer lists them.',
  },
};
