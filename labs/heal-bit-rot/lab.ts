/** LAB-03: a disk silently holds something else than what was written, and the pool mends it. */
import {
  damagedMembers,
  errorCounts,
  lostFiles,
  membersWithErrors,
  referencedBytes,
  repairedBytes,
} from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, MIB, STEP } from '../lab-steps.ts';
import { choice, yesOrNo } from '../observations.ts';
import { same } from '../options.ts';

function overwrite(file: string): string {
  return `dd if=/dev/urandom of=/root/${file} bs=1M count=400 seek=20 conv=notrunc`;
}

const errorColumn = choice(
  'column',
  { de: 'Welche Spalte zeigt Fehler?', en: 'Which column shows errors?' },
  (world) => {
    const { read, write, checksum } = errorCounts(world, 'PMX1', 'ztest');
    return [
      [same('READ'), read > 0],
      [same('WRITE'), write > 0],
      [same('CKSUM'), checksum > 0],
      [{ de: 'Keine', en: 'None' }, read + write + checksum === 0],
    ];
  },
  {
    de: 'Die Zähler stehen in `zpool status ztest` neben jeder Disk.',
    en: '`zpool status ztest` shows the counters beside each disk.',
  },
);

export const lab: Lab = {
  id: 'LAB-03',
  title: { de: 'Bitrot erzeugen und heilen', en: 'Create and heal bit rot' },
  goal: {
    de: 'Sie beschädigen unbemerkt eine Disk eines Mirrors und sehen, wann ZFS den Fehler erkennt und repariert.',
    en: 'Silently corrupt one disk of a mirror and see when ZFS detects and repairs the damage.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      {
        de: 'Pool ztest: ein Mirror aus den Dateien /root/d0.img und /root/d1.img.',
        en: 'Pool ztest: a mirror of the files /root/d0.img and /root/d1.img.',
      },
      'truncate -s 512M /root/d0.img /root/d1.img',
      'zpool create ztest mirror /root/d0.img /root/d1.img',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'write',
      title: { de: 'Testdatei schreiben', en: 'Write a test file' },
      caption: {
        de: 'Der Pool ztest auf PMX1 spiegelt die Dateien `/root/d0.img` und `/root/d1.img`. Schreiben Sie mit `dd` 64 MiB Zufallsdaten nach `/ztest/t`.',
        en: 'The pool ztest on PMX1 mirrors the files `/root/d0.img` and `/root/d1.img`. Use `dd` to write 64 MiB of random data to `/ztest/t`.',
      },
      say: {
        de: 'Jeder Block ist jetzt zweimal gespeichert. Seine Prüfsumme steht im übergeordneten Block.',
        en: 'Every block is now stored twice. Its checksum is kept in the parent block.',
      },
      commands: [
        { on: 'PMX1', line: 'dd if=/dev/urandom of=/ztest/t bs=1M count=64' },
        { on: 'PMX1', line: 'sha256sum /ztest/t' },
      ],
      checks: [
        {
          id: 'data',
          isMet: (world) => referencedBytes(world, 'PMX1', 'ztest') > 60 * MIB,
          ...goal({ de: 'ztest enthält 64 MiB Daten', en: 'ztest holds 64 MiB of data' }),
        },
      ],
      hints: [
        {
          de: 'Zufallsdaten liefert `/dev/urandom`. Nullen würde ZFS wegkomprimieren.',
          en: 'Read random data from `/dev/urandom`. ZFS would compress zeros away.',
        },
        {
          de: '`dd if=/dev/urandom of=/ztest/t bs=1M count=64`',
          en: '`dd if=/dev/urandom of=/ztest/t bs=1M count=64`',
        },
      ],
    },
    {
      ...STEP,
      id: 'rot',
      conceal: true,
      title: { de: 'Eine Disk des Mirrors beschädigen', en: 'Corrupt one mirror disk' },
      caption: {
        de: 'Überschreiben Sie mit `dd` 400 MiB von `/root/d1.img` mit Zufallsdaten. Überspringen Sie die ersten 20 MiB (`seek`) und kürzen Sie die Datei nicht (`conv=notrunc`).',
        en: 'Use `dd` to overwrite 400 MiB of `/root/d1.img` with random data. Skip the first 20 MiB (`seek`) and do not truncate the file (`conv=notrunc`).',
      },
      questions: [
        yesOrNo(
          'reported',
          {
            de: 'Meldet `zpool status ztest` jetzt Fehler?',
            en: 'Does `zpool status ztest` report any errors now?',
          },
          (world) => membersWithErrors(world, 'PMX1', 'ztest') > 0,
          {
            de: 'Prüfen Sie, ob unter READ, WRITE oder CKSUM etwas anderes als 0 steht.',
            en: 'Check whether READ, WRITE or CKSUM shows anything other than 0.',
          },
        ),
      ],
      say: {
        de: 'ZFS erkennt den Schaden erst, wenn es die Blöcke liest. Bis dahin bleibt Bitrot unbemerkt.',
        en: 'ZFS detects the damage only when it reads the blocks. Until then, bit rot goes unnoticed.',
      },
      commands: [
        { on: 'PMX1', line: overwrite('d1.img') },
        { on: 'PMX1', line: 'zpool status ztest' },
      ],
      checks: [
        {
          id: 'one',
          isMet: (world) => damagedMembers(world, 'PMX1', 'ztest') === 1,
          ...goal({
            de: 'Genau eine Disk des Mirrors ist beschädigt',
            en: 'Exactly one mirror disk is corrupt',
          }),
          advice: {
            when: (world) =>
              damagedMembers(world, 'PMX1', 'ztest') > 1 || repairedBytes(world, 'PMX1', 'ztest') > 0,
            text: {
              de: 'Beide Disks sind beschädigt, oder ein Scrub hat den Schaden schon repariert. Setzen Sie den Schritt zurück.',
              en: 'Both disks are corrupt, or a scrub has already repaired the damage. Reset the step.',
            },
          },
        },
      ],
      hints: [
        {
          de: '`seek` und `count` zählen Blöcke der Größe `bs`. Die ZFS-Labels am Anfang und Ende müssen erhalten bleiben.',
          en: '`seek` and `count` are in blocks of size `bs`. The ZFS labels at both ends must stay intact.',
        },
        {
          de: '`dd if=/dev/urandom of=DATEI bs=1M count=400 seek=20 conv=notrunc`',
          en: '`dd if=/dev/urandom of=FILE bs=1M count=400 seek=20 conv=notrunc`',
        },
      ],
    },
    {
      ...STEP,
      id: 'scrub',
      conceal: true,
      title: { de: 'Einen Scrub ausführen', en: 'Run a scrub' },
      caption: {
        de: 'Lassen Sie ZFS mit einem Scrub jeden Block von ztest prüfen. Sehen Sie sich danach `zpool status ztest` an.',
        en: 'Scrub ztest to verify every block. Then look at `zpool status ztest`.',
      },
      questions: [errorColumn],
      say: {
        de: 'Die Disk hat ohne Lesefehler falsche Daten geliefert. ZFS hat das an der Prüfsumme erkannt und die Blöcke von der anderen Disk repariert.',
        en: 'The disk returned wrong data without a read error. ZFS caught the checksum mismatch and repaired the blocks from the other disk.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool scrub -w ztest' },
        { on: 'PMX1', line: 'zpool status -v ztest' },
        { on: 'PMX1', line: 'sha256sum /ztest/t' },
      ],
      checks: [
        {
          id: 'healed',
          isMet: (world) => repairedBytes(world, 'PMX1', 'ztest') > 0,
          ...goal({ de: 'Ein Scrub hat den Schaden repariert', en: 'A scrub has repaired the damage' }),
        },
      ],
      hints: [
        { de: 'Der Befehl heißt `zpool scrub`.', en: 'The command is `zpool scrub`.' },
        {
          de: '`zpool scrub -w POOL` wartet, bis er fertig ist.',
          en: '`zpool scrub -w POOL` waits until it is done.',
        },
      ],
    },
    {
      ...STEP,
      id: 'clear',
      title: { de: 'Fehlerzähler zurücksetzen', en: 'Clear the error counters' },
      caption: {
        de: 'Die Daten sind repariert. Setzen Sie die Fehlerzähler von ztest mit `zpool clear` zurück, damit neue Fehler auffallen.',
        en: 'The data is repaired. Reset the error counters of ztest with `zpool clear` so that new errors stand out.',
      },
      say: {
        de: 'Kommen die Fehler nach dem nächsten Scrub wieder, prüfen Sie das Kabel und tauschen Sie dann die Disk.',
        en: 'If the errors return after the next scrub, check the cable, then replace the disk.',
      },
      commands: [{ on: 'PMX1', line: 'zpool clear ztest' }],
      checks: [
        {
          id: 'zero',
          isMet: (world) => membersWithErrors(world, 'PMX1', 'ztest') === 0,
          ...goal({ de: 'Alle Fehlerzähler stehen auf 0', en: 'All error counters are 0' }),
        },
      ],
      hints: [{ de: '`zpool clear POOL`', en: '`zpool clear POOL`' }],
    },
  ],
  wrongTurn: {
    at: 'rot',
    step: {
      ...STEP,
      id: 'both',
      title: { de: 'Kein regelmäßiger Scrub', en: 'No regular scrub' },
      caption: {
        de: 'Monatelang lief kein Scrub. Erst wird die eine Disk beschädigt, dann an derselben Stelle die andere.',
        en: 'No scrub has run for months. First one disk goes bad, then the other in the same place.',
      },
      say: {
        de: 'Es gibt keine intakte Kopie mehr. Der Pool läuft weiter und nennt die verlorene Datei: `/ztest/t`.',
        en: 'No intact copy is left. The pool stays online and names the lost file: `/ztest/t`.',
      },
      commands: [
        { on: 'PMX1', line: 'cp /ztest/t /root/t.backup' },
        { on: 'PMX1', line: overwrite('d0.img') },
        { on: 'PMX1', line: overwrite('d1.img') },
        { on: 'PMX1', line: 'zpool scrub -w ztest' },
        { on: 'PMX1', line: 'zpool status -v ztest' },
      ],
      checks: [
        {
          id: 'lost',
          isMet: (world) => lostFiles(world, 'PMX1', 'ztest') > 0,
          reason: { de: 'Es ist keine Datei verloren.', en: 'No file is lost.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'restore',
      title: { de: 'Aus dem Backup wiederherstellen', en: 'Restore from backup' },
      caption: {
        de: 'Löschen Sie die genannte Datei und holen Sie sie aus dem Backup. Ein neuer Scrub bestätigt, dass sonst nichts fehlt.',
        en: 'Delete the listed file and restore it from the backup. Another scrub confirms that nothing else is missing.',
      },
      say: {
        de: 'Ein monatlicher Scrub hätte den ersten Schaden behoben, bevor der zweite kam. Auf Proxmox VE ist er schon eingeplant.',
        en: 'A monthly scrub would have repaired the first disk in time. Proxmox VE schedules one by default.',
      },
      commands: [
        { on: 'PMX1', line: 'rm /ztest/t' },
        { on: 'PMX1', line: 'cp /root/t.backup /ztest/t' },
        { on: 'PMX1', line: 'sync; zpool clear ztest; zpool scrub -w ztest' },
      ],
      checks: [
        {
          id: 'whole',
          isMet: (world) =>
            lostFiles(world, 'PMX1', 'ztest') === 0 && membersWithErrors(world, 'PMX1', 'ztest') === 0,
          reason: { de: 'Der Pool meldet noch Fehler.', en: 'The pool still reports errors.' },
        },
      ],
    },
  },
  onHardware: {
    de: 'Mit Dateien als Disks geht das auf jedem Node genauso. Überschreiben Sie nie eine echte Disk des Pools, um es auszuprobieren. Der monatliche Scrub steht in `/etc/cron.d/zfsutils-linux`.',
    en: 'With files as disks this works the same on any node. Never overwrite a real disk of a pool to try it. The monthly scrub is in `/etc/cron.d/zfsutils-linux`.',
  },
};
