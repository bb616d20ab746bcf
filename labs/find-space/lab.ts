/** L6.2: where the space of a pool has gone, when deleting does not bring it back. */
import {
  availableBytes,
  hasFile,
  referencedBytes,
  reservedShare,
} from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import type { ShellWorld } from '../../src/shell/types.ts';
import { found, goal, MIB, STEP } from '../lab-steps.ts';
import { same } from '../options.ts';

const DISK = 'tank/vm-100-disk-0';
const OFFER = 'offer.odt';

const isRoomy = {
  id: 'room',
  isMet: (world) => availableBytes(world, 'PMX1', 'tank') > 300 * MIB,
  ...goal({ de: 'In tank sind über 300 MiB frei', en: 'More than 300 MiB are free in tank' }),
} satisfies Lab['steps'][number]['checks'][number];

const hasOffer = {
  id: 'offer',
  isMet: (world: Readonly<ShellWorld>) =>
    hasFile(world, 'PMX1', 'tank/projects', OFFER) && hasFile(world, 'PMX1', 'tank/iso', 'debian.iso'),
  reason: {
    de: '`offer.odt` oder `debian.iso` fehlt, wird aber noch gebraucht. Setzen Sie den Schritt zurück.',
    en: '`offer.odt` or `debian.iso` is missing but still needed. Reset the step.',
  },
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'L6.2',
  title: { de: 'Wo ist der Platz geblieben?', en: 'Where has the space gone?' },
  goal: {
    de: 'Ein Pool ist fast voll, obwohl er nur wenige Dateien enthält. Sie finden mit `zfs list` die Ursachen.',
    en: 'A pool is almost full although it holds few files. Use `zfs list` to find out why.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      {
        de: 'Pool tank mit einer VM-Disk, ISO-Images und Projekten. Ein Film wurde gelöscht.',
        en: 'Pool tank with a VM disk, images and projects. A film has been deleted.',
      },
      'truncate -s 1G /root/f0 /root/f1; zpool create -o ashift=12 tank mirror /root/f0 /root/f1',
      `zfs create tank/iso; zfs create tank/projects; zfs create -V 250M ${DISK}`,
      'dd if=/dev/urandom of=/tank/iso/debian.iso bs=1M count=150',
      'dd if=/dev/urandom of=/tank/projects/film.mov bs=1M count=300',
      `dd if=/dev/urandom of=/tank/projects/${OFFER} bs=1M count=25; sync`,
      'zfs snapshot tank/projects@before-move; rm /tank/projects/film.mov; sync; clear',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'snapshot',
      title: { de: 'Den Platz einer gelöschten Datei freigeben', en: 'Reclaim a deleted file’s space' },
      caption: {
        de: 'Das Löschen von `/tank/projects/film.mov` auf PMX1 hat keinen Platz freigegeben. Finden Sie die Ursache mit `zfs list -o space` und beheben Sie sie, ohne weitere Dateien zu löschen.',
        en: 'Deleting `/tank/projects/film.mov` on PMX1 freed no space. Find the cause with `zfs list -o space` and fix it without deleting more files.',
      },
      say: {
        de: '`USEDSNAP` zeigt die Ursache: Ein Snapshot hielt die Blöcke des Films fest. So verhält sich auch der Snapshot einer Replikation, die nicht mehr läuft.',
        en: '`USEDSNAP` shows the cause: a snapshot was holding the film’s blocks. A stalled replication job has the same effect.',
      },
      commands: [
        { on: 'PMX1', line: 'zfs list -o space -r tank' },
        { on: 'PMX1', line: 'zfs list -t snapshot -r tank' },
        { on: 'PMX1', line: 'zfs destroy tank/projects@before-move' },
      ],
      checks: [isRoomy, hasOffer],
      hints: [
        {
          de: '`zfs list -o space -r tank` teilt `USED` auf. Welche Spalte ist bei `tank/projects` groß?',
          en: '`zfs list -o space -r tank` breaks down `USED`. Which column is large for `tank/projects`?',
        },
        {
          de: '`zfs list -t snapshot -r tank` nennt die Snapshots, `zfs destroy DATASET@SNAPSHOT` löscht einen.',
          en: '`zfs list -t snapshot -r tank` lists the snapshots, and `zfs destroy DATASET@SNAPSHOT` deletes one.',
        },
      ],
    },
    {
      ...STEP,
      id: 'reservation',
      title: { de: 'Eine Reservierung aufheben', en: 'Remove a reservation' },
      caption: {
        de: `Das Volume \`${DISK}\` ist fast leer, belegt aber seine volle Größe. Geben Sie den ungenutzten Platz frei, ohne es zu löschen.`,
        en: `The volume \`${DISK}\` is almost empty but occupies its full size. Free the unused space without deleting it.`,
      },
      say: {
        de: 'Mit Thin Provisioning belegt das Volume nur, was die VM schreibt. Dafür kann der Pool volllaufen, während die VM noch Platz sieht. Überwachen Sie `AVAIL`.',
        en: 'The volume is now thin-provisioned and uses only what the VM writes. The pool can fill up while the VM still sees free space, so monitor `AVAIL`.',
      },
      commands: [
        { on: 'PMX1', line: `zfs get volsize,used,refreservation ${DISK}` },
        { on: 'PMX1', line: `zfs set refreservation=none ${DISK}` },
        { on: 'PMX1', line: 'zfs list -o space -r tank' },
      ],
      checks: [
        {
          id: 'thin',
          isMet: (world) =>
            referencedBytes(world, 'PMX1', DISK) > 0 && reservedShare(world, 'PMX1', DISK) === 0,
          ...goal({ de: 'Das Volume reserviert keinen Platz', en: 'The volume reserves no space' }),
          advice: {
            when: (world) => referencedBytes(world, 'PMX1', DISK) === 0,
            text: {
              de: 'Das Volume wurde gelöscht. Setzen Sie den Schritt zurück.',
              en: 'The volume has been deleted. Reset the step.',
            },
          },
        },
      ],
      hints: [
        {
          de: 'Die Spalte `USEDREFRESERV` zeigt, was die Eigenschaft `refreservation` belegt.',
          en: 'The `USEDREFRESERV` column shows the space held by the `refreservation` property.',
        },
        same('`zfs set refreservation=none VOLUME`'),
      ],
    },
  ],
  wrongTurn: {
    at: 'snapshot',
    step: {
      ...STEP,
      id: 'more',
      title: { de: 'Noch mehr löschen', en: 'Delete even more' },
      caption: {
        de: 'Der Platz ist nicht zurückgekommen, also muss eben noch etwas weg: das Angebot aus demselben Ordner.',
        en: 'The space has not come back, so something else has to go: the offer from the same folder.',
      },
      say: {
        de: 'Es wurde kein Platz frei, denn derselbe Snapshot hält auch diese Datei fest.',
        en: 'No space was freed, because the same snapshot holds this file too.',
      },
      commands: [
        { on: 'PMX1', line: `rm /tank/projects/${OFFER}; sync` },
        { on: 'PMX1', line: 'zfs list -o space -r tank' },
      ],
      checks: [
        {
          id: 'lost',
          isMet: (world) => !hasOffer.isMet(world) && !isRoomy.isMet(world),
          reason: {
            de: 'Die Datei ist noch da, oder es ist Platz frei geworden.',
            en: 'The file is still there, or space has become free.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'fetch',
      title: { de: 'Aus dem Snapshot holen', en: 'Fetch it from the snapshot' },
      caption: {
        de: 'Holen Sie die Datei aus dem versteckten Ordner `.zfs`, und löschen Sie erst danach den Snapshot.',
        en: 'Restore the file from the hidden `.zfs` directory, and only then delete the snapshot.',
      },
      say: {
        de: 'Was den Platz festhielt, hat auch die Datei gerettet. Sehen Sie deshalb nach, was ein Snapshot als Einziger noch hat, bevor Sie ihn löschen.',
        en: 'The snapshot that held the space also saved the file. Before you destroy a snapshot, check what exists only there.',
      },
      commands: [
        { on: 'PMX1', line: `cp /tank/projects/.zfs/snapshot/before-move/${OFFER} /tank/projects/; sync` },
        { on: 'PMX1', line: 'zfs destroy tank/projects@before-move' },
      ],
      checks: [isRoomy, hasOffer],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Bei großen Datasets gibt ZFS den Platz nach und nach frei, und `AVAIL` wächst über Minuten. Snapshots, die mit `__replicate_` beginnen, gehören einem Replikationsjob: Löschen Sie den Job, nicht den Snapshot.',
    en: 'The commands are the same. With large datasets ZFS frees the space bit by bit, and `AVAIL` grows over minutes. Snapshots that begin with `__replicate_` belong to a job: delete the job, not the snapshot.',
  },
};
