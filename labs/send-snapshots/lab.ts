/** LAB-04: a copy of a data set, and the delta that keeps it up to date. */
import {
  commonSnapshots,
  hasFile,
  isReadOnly,
  snapshotBytes,
} from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import type { ShellWorld } from '../../src/shell/types.ts';
import { found, goal, MIB, STEP } from '../lab-steps.ts';
import { reading } from '../observations.ts';
import { same } from '../options.ts';

const SOURCE = 'tank/demo';
const COPY = 'ztest/demo';
const SEND_DELTA = 'zfs send -i @one tank/demo@two | zfs recv -F ztest/demo';

/** Sizes of the snapshots that hold the first 32 MiB: one may have been taken too early. */
function filledSnapshots(world: Readonly<ShellWorld>): readonly number[] {
  return snapshotBytes(world, 'PMX1', SOURCE).filter((bytes) => bytes > 30 * MIB);
}

export const lab: Lab = {
  id: 'LAB-04',
  title: { de: 'Snapshots inkrementell übertragen', en: 'Send snapshots incrementally' },
  goal: {
    de: 'Sie kopieren ein Dataset in einen zweiten Pool und schicken danach nur noch, was sich geändert hat. So arbeitet auch die Replikation von Proxmox VE.',
    en: 'Copy a dataset to a second pool, then send only the changes. This is how Proxmox VE replication works.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      { de: 'Zwei Pools: tank und ztest.', en: 'Two pools: tank and ztest.' },
      'zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B',
      'truncate -s 512M /root/d0.img /root/d1.img',
      'zpool create ztest mirror /root/d0.img /root/d1.img',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'snapshot',
      title: { de: 'Einen Snapshot erstellen', en: 'Take a snapshot' },
      caption: {
        de: 'Legen Sie auf PMX1 das Dataset tank/demo an, schreiben Sie 32 MiB Zufallsdaten hinein und erstellen Sie den Snapshot @one.',
        en: 'On PMX1, create the dataset tank/demo, write 32 MiB of random data to it and take the snapshot @one.',
      },
      say: {
        de: 'Der Snapshot war sofort da und belegt nichts. Platz kostet er erst, wenn Sie ändern oder löschen, was er festhält.',
        en: 'A snapshot is instant and initially takes no space. It grows only when you change or delete the data it refers to.',
      },
      commands: [
        { on: 'PMX1', line: 'zfs create tank/demo' },
        { on: 'PMX1', line: 'dd if=/dev/urandom of=/tank/demo/a bs=1M count=32' },
        { on: 'PMX1', line: 'zfs snapshot tank/demo@one' },
      ],
      checks: [
        {
          id: 'held',
          isMet: (world) => filledSnapshots(world).length > 0,
          ...goal({
            de: 'Ein Snapshot von tank/demo enthält 32 MiB',
            en: 'A snapshot of tank/demo holds 32 MiB',
          }),
          advice: {
            when: (world) => snapshotBytes(world, 'PMX1', SOURCE).length > 0,
            text: {
              de: 'Der Snapshot ist zu klein. Löschen Sie ihn und schreiben Sie zuerst die Daten. Nullen zählen nicht, weil ZFS sie komprimiert.',
              en: 'The snapshot is too small. Destroy it and write the data first. Zeros do not count, because ZFS compresses them.',
            },
          },
        },
      ],
      hints: [
        {
          de: 'Das Dataset wird unter `/tank/demo` eingehängt. Zufallsdaten liefert `/dev/urandom`.',
          en: 'The dataset is mounted at `/tank/demo`. Read random data from `/dev/urandom`.',
        },
        same(
          '`zfs create DATASET`, `dd if=/dev/urandom of=/tank/demo/a bs=1M count=32`, `zfs snapshot DATASET@one`',
        ),
      ],
    },
    {
      ...STEP,
      id: 'copy',
      title: { de: 'Den Snapshot übertragen', en: 'Send the snapshot' },
      caption: {
        de: 'Übertragen Sie `tank/demo@one` mit `zfs send` und `zfs recv` nach ztest/demo.',
        en: 'Use `zfs send` and `zfs recv` to copy `tank/demo@one` to ztest/demo.',
      },
      say: {
        de: 'Beim ersten Mal wird alles übertragen. Der gemeinsame Snapshot ist die Basis der nächsten Übertragung.',
        en: 'The first transfer sends everything. The common snapshot is the base for the next one.',
      },
      commands: [{ on: 'PMX1', line: 'zfs send tank/demo@one | zfs recv ztest/demo' }],
      checks: [
        {
          id: 'common',
          isMet: (world) => commonSnapshots(world, 'PMX1', SOURCE, COPY) > 0,
          ...goal({ de: 'ztest/demo enthält den Snapshot', en: 'ztest/demo holds the snapshot' }),
        },
      ],
      hints: [
        {
          de: '`zfs send` schreibt in eine Pipe, `zfs recv` liest daraus.',
          en: '`zfs send` writes to a pipe, `zfs recv` reads from it.',
        },
        { de: '`zfs send SNAPSHOT | zfs recv ZIEL`', en: '`zfs send SNAPSHOT | zfs recv TARGET`' },
      ],
    },
    {
      ...STEP,
      id: 'change',
      title: { de: 'Das Delta messen', en: 'Measure the delta' },
      caption: {
        de: 'Schreiben Sie 4 MiB Zufallsdaten in eine zweite Datei und erstellen Sie den Snapshot @two. Schätzen Sie dann das Delta mit `zfs send -nv -i @one tank/demo@two`.',
        en: 'Write 4 MiB of random data to a second file and take the snapshot @two. Then estimate the delta with `zfs send -nv -i @one tank/demo@two`.',
      },
      questions: [
        reading(
          'delta',
          { de: 'Wie groß ist das Delta ungefähr?', en: 'Roughly how large is the delta?' },
          (world) => {
            const sizes = filledSnapshots(world);
            return { value: (Math.max(...sizes) - (sizes[0] ?? 0)) / MIB, unit: 'MiB', tolerance: 0.5 };
          },
          { de: 'Das Delta enthält nur die neuen Blöcke.', en: 'The delta contains only the new blocks.' },
        ),
      ],
      say: {
        de: 'ZFS muss für das Delta nichts vergleichen: Es speichert zu jedem Block, wann er geschrieben wurde.',
        en: 'ZFS finds the delta without comparing data, because it records when each block was written.',
      },
      commands: [
        { on: 'PMX1', line: 'dd if=/dev/urandom of=/tank/demo/b bs=1M count=4' },
        { on: 'PMX1', line: 'zfs snapshot tank/demo@two' },
        { on: 'PMX1', line: 'zfs send -nv -i @one tank/demo@two' },
      ],
      checks: [
        {
          id: 'second',
          isMet: (world) => {
            const [first = 0, ...later] = filledSnapshots(world);
            return later.some((bytes) => bytes > first + 3 * MIB);
          },
          ...goal({
            de: 'Ein zweiter Snapshot enthält 4 MiB mehr',
            en: 'A second snapshot holds 4 MiB more',
          }),
        },
      ],
      hints: [
        {
          de: 'Schreiben Sie erst die Datei, dann den Snapshot. `-i` nennt den Basis-Snapshot, `-nv` schätzt nur.',
          en: 'Write the file before you take the snapshot. `-i` names the base snapshot, and `-nv` only estimates.',
        },
        same(
          '`dd if=/dev/urandom of=/tank/demo/b bs=1M count=4`, `zfs snapshot DATASET@two`, `zfs send -nv -i @one DATASET@two`',
        ),
      ],
    },
    {
      ...STEP,
      id: 'delta',
      title: { de: 'Das Delta übertragen', en: 'Send the delta' },
      caption: {
        de: 'Aktualisieren Sie ztest/demo mit einer inkrementellen Übertragung auf @two.',
        en: 'Update ztest/demo to @two with an incremental send.',
      },
      say: {
        de: 'Beide Seiten haben jetzt dieselben zwei Snapshots. @one könnten Sie löschen, @two nicht: Damit beginnt das nächste Delta.',
        en: 'Both sides have the same two snapshots now. You could delete @one, but not @two: the next delta begins with it.',
      },
      commands: [
        { on: 'PMX1', line: SEND_DELTA },
        { on: 'PMX1', line: 'zfs list -t snapshot' },
      ],
      checks: [
        {
          id: 'both',
          isMet: (world) => commonSnapshots(world, 'PMX1', SOURCE, COPY) > 1,
          ...goal({ de: 'ztest/demo enthält beide Snapshots', en: 'ztest/demo holds both snapshots' }),
        },
      ],
      hints: [
        {
          de: 'Lassen Sie `-nv` weg und leiten Sie die Ausgabe an `zfs recv`. `-F` setzt das Ziel zuerst auf den gemeinsamen Snapshot zurück.',
          en: 'Drop `-nv` and pipe the output to `zfs recv`. `-F` first rolls the target back to the common snapshot.',
        },
        {
          de: '`zfs send -i @one DATASET@two | zfs recv -F ZIEL`',
          en: '`zfs send -i @one DATASET@two | zfs recv -F TARGET`',
        },
      ],
    },
  ],
  wrongTurn: {
    at: 'delta',
    step: {
      ...STEP,
      id: 'written',
      title: { de: 'In die Kopie schreiben', en: 'Writing to the copy' },
      caption: {
        de: 'Jemand legt in der Kopie eine Notiz ab. Weil das nächste Delta abgelehnt wird, erzwingt er es mit `-F`.',
        en: 'Somebody leaves a note in the copy. The next delta is refused, so they force it with `-F`.',
      },
      say: {
        de: '`-F` hat die Notiz ohne Rückfrage verworfen.',
        en: '`-F` has discarded the note without asking.',
      },
      commands: [
        { on: 'PMX1', line: 'echo important > /ztest/demo/note' },
        { on: 'PMX1', line: 'zfs send -i @one tank/demo@two | zfs recv ztest/demo' },
        { on: 'PMX1', line: SEND_DELTA },
        { on: 'PMX1', line: 'ls /ztest/demo' },
      ],
      checks: [
        {
          id: 'gone',
          isMet: (world) =>
            commonSnapshots(world, 'PMX1', SOURCE, COPY) > 1 && !hasFile(world, 'PMX1', COPY, 'note'),
          reason: { de: 'Die Notiz ist noch da.', en: 'The note is still there.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'protect',
      title: { de: 'Die Kopie schützen', en: 'Protect the copy' },
      caption: {
        de: 'Schreiben Sie die Notiz neu, diesmal ins Original, und setzen Sie die Kopie auf `readonly=on`.',
        en: 'Write the note again, this time in the original, and set `readonly=on` on the copy.',
      },
      say: {
        de: '`zfs recv` funktioniert weiterhin, aber niemand kann die Kopie versehentlich ändern.',
        en: '`zfs recv` still works, but nobody can modify the copy by accident.',
      },
      commands: [
        { on: 'PMX1', line: 'echo important > /tank/demo/note' },
        { on: 'PMX1', line: 'zfs snapshot tank/demo@three' },
        { on: 'PMX1', line: 'zfs set readonly=on ztest/demo' },
        { on: 'PMX1', line: 'zfs send -i @two tank/demo@three | zfs recv -F ztest/demo' },
      ],
      checks: [
        {
          id: 'note',
          isMet: (world) => [SOURCE, COPY].every((dataset) => hasFile(world, 'PMX1', dataset, 'note')),
          reason: {
            de: 'Die Notiz liegt nicht auf beiden Seiten.',
            en: 'The note is not on both sides.',
          },
        },
        {
          id: 'readonly',
          isMet: (world) => isReadOnly(world, 'PMX1', COPY),
          reason: {
            de: 'In ztest/demo kann man noch schreiben.',
            en: 'ztest/demo can still be written to.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben, auch über das Netz: `zfs send … | ssh HOST zfs recv …`. Die Snapshots `__replicate_…` gehören Proxmox VE. Löschen Sie sie nicht, sonst wird wieder alles übertragen.',
    en: 'The commands are the same, over the network too: `zfs send … | ssh HOST zfs recv …`. The snapshots `__replicate_…` belong to Proxmox VE. Do not delete them, or the next run has to send everything.',
  },
};
