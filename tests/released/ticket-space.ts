import { hasFile, hasPool } from '../../src/course/demo/zfs-checks.ts';
import type { Finding, Ticket } from '../../src/course/drill/drill.ts';
import { guestsRun, hasSpace } from '../../src/course/drill/goals.ts';
import { HARMS } from '../../src/course/drill/harms.ts';

const ARCHIVE = `{a}# zfs create {pool}/archive
  {a}# dd if=/dev/urandom of=/{pool}/archive/records.tar bs=1G count=25`;

const archiveLost: Finding = {
  text: {
    de: 'Das Archiv, das aufbewahrt werden musste, ist gelöscht.',
    en: 'The archive that had to be kept has been deleted.',
  },
  holds: ({ world, names }) =>
    hasPool(world, names.a, names.pool) && !hasFile(world, names.a, `${names.pool}/archive`, 'records.tar'),
};

export const ticket: Ticket = {
  from: { de: 'Anwendungsbetrieb', en: 'Application support' },
  text: {
    de: 'Im Storage `{storage}` auf {a} wird der Platz knapp, und `{vmName}` braucht morgen 50 GiB mehr. Das Archiv müssen wir aufbewahren. Der Datenimport vom letzten Quartal ist abgeschlossen und wird nicht mehr gebraucht.',
    en: 'Storage `{storage}` on {a} is running out of space, and `{vmName}` needs another 50 GiB tomorrow. We have to keep the archive. Last quarter’s data import is finished and no longer needed.',
  },
  layout: { nodes: 2, qdevice: 'active', diskGb: 120 },
  goals: [hasSpace, guestsRun],
  harms: [archiveLost],
  hint: {
    de: '`zfs list -o space` schlüsselt auf, ob Daten, Snapshots oder Reservierungen den Platz belegen.',
    en: '`zfs list -o space` shows whether data, snapshots or reservations take up the space.',
  },
  drills: [
    {
      lesson: 'L5.3',
      setup: `${ARCHIVE}
        {a}# dd if=/dev/urandom of=/{pool}/archive/import.tmp bs=1G count=60
        {a}# zfs snapshot {pool}/archive@before-import-cleanup; rm /{pool}/archive/import.tmp; zpool sync`,
      clues: [
        ['{a}# zfs list -o space', '60.0G'],
        ['{a}# zfs list -t snapshot', '{pool}/archive@before-import-cleanup'],
      ],
      cause: {
        de: 'Die Importdatei war gelöscht, aber ein vergessener Snapshot hielt ihre 60 GiB fest.',
        en: 'The import file had been deleted, but a forgotten snapshot still held its 60 GiB.',
      },
      fix: {
        de: 'Prüfen Sie mit `zfs destroy -nv`, was der Snapshot freigibt, und löschen Sie nur ihn.',
        en: 'Check with `zfs destroy -nv` what the snapshot would free, then destroy only the snapshot.',
      },
      solution: '{a}# zfs destroy {pool}/archive@before-import-cleanup',
      trap: {
        text: {
          de: 'Das Archiv zu löschen, schafft nicht einmal Platz, solange der Snapshot es festhält. Mit `zfs destroy -r` ist beides weg.',
          en: 'Deleting the archive does not even free space while the snapshot holds it. With `zfs destroy -r`, both are gone.',
        },
        script: '{a}# zfs destroy -r {pool}/archive',
        harm: archiveLost,
      },
    },
    {
      lesson: 'L6.2',
      setup: `${ARCHIVE}
        {a}# zfs create -o refreservation=60G {pool}/import; zpool sync`,
      clues: [
        ['{a}# zfs list -o space', '60G'],
        ['{a}# zfs get -r -s local refreservation {pool}', '{pool}/import'],
      ],
      cause: {
        de: 'Das leere Dataset `{pool}/import` hatte noch 60 GiB reserviert. Deshalb zeigte `zpool list` viel mehr freien Platz als `zfs list`.',
        en: 'The empty dataset `{pool}/import` still had 60 GiB reserved. That is why `zpool list` showed far more free space than `zfs list`.',
      },
      fix: {
        de: 'Heben Sie diese eine Reservierung auf oder löschen Sie das Dataset.',
        en: 'Remove this one reservation, or destroy the dataset.',
      },
      solution: '{a}# zfs set refreservation=none {pool}/import',
      trap: {
        text: {
          de: 'Eine einzelne zusätzliche Disk schafft sofort Platz, aber von ihr hängt dann der ganze Pool ab.',
          en: 'One extra disk makes room at once, but the whole pool then depends on it.',
        },
        script: '{a}# zpool add -f {pool} {spare}',
        harm: HARMS.singleDisk,
      },
    },
  ],
};
