/** L5.1: a pool without redundancy finds its damaged file, and the backup mends it. */

import { damagedNames, fileSize } from '../../src/course/exercise/facts/datasets.ts';
import { fileBytes } from '../../src/course/exercise/facts/hosts.ts';
import { lostFiles, membersWithErrors } from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, MIB, STEP } from '../lab-steps.ts';
import { option, same } from '../options.ts';

const FILES = ['offer.dat', 'accounts.dat', 'photos.dat'] as const;
const HIT = 'accounts.dat';
const FILE_BYTES = 60 * MIB;

const damage = 'dd if=/dev/urandom of=/root/disk.img bs=1M count=8 seek=100 conv=notrunc 2> /dev/null';

const isWhole = {
  id: 'whole',
  isMet: (world) =>
    lostFiles(world, 'PMX1', 'archive') === 0 && membersWithErrors(world, 'PMX1', 'archive') === 0,
  ...goal({
    de: '`zpool status -v archive` meldet keine Fehler',
    en: '`zpool status -v archive` reports no errors',
  }),
} satisfies Lab['steps'][number]['checks'][number];

const isBack = {
  id: 'back',
  isMet: (world) => fileSize(world, 'PMX1', 'archive', HIT) === FILE_BYTES,
  reason: {
    de: `In \`/archive\` fehlt \`${HIT}\` oder ist unvollständig.`,
    en: `\`${HIT}\` in \`/archive\` is missing or incomplete.`,
  },
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'L5.1',
  title: { de: 'Die beschädigte Datei finden und ersetzen', en: 'Find the damaged file and replace it' },
  goal: {
    de: 'Der Pool archive auf PMX1 hat nur eine Disk. Eine seiner drei Dateien ist beschädigt. Ein Backup liegt in `/root/monday`.',
    en: 'The pool archive on PMX1 has a single disk. One of its three files is corrupt. There is a backup in `/root/monday`.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      { de: 'Ein Pool ohne Redundanz.', en: 'A pool without redundancy.' },
      'truncate -s 1G /root/disk.img; zpool create archive /root/disk.img',
      ...FILES.map((file) => `dd if=/dev/urandom of=/archive/${file} bs=1M count=60 2> /dev/null`),
      'mkdir monday sunday; cp /archive/*.dat monday; cp /archive/*.dat sunday; zpool sync',
      `${damage}; clear`,
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'find',
      title: { de: 'Die beschädigte Datei finden', en: 'Find the corrupt file' },
      caption: {
        de: 'Prüfen Sie den Pool archive mit einem Scrub. Lassen Sie sich dann den ausführlichen Status anzeigen.',
        en: 'Scrub the pool archive. Then display its verbose status.',
      },
      say: {
        de: 'Ohne Redundanz kann ZFS die Datei nicht reparieren. Es nennt aber ihren Namen und liefert keine falschen Daten aus.',
        en: 'Without redundancy, ZFS cannot repair the file. But it tells you which file to restore and never returns corrupt data.',
      },
      commands: [
        { on: 'PMX1', line: 'zpool scrub -w archive' },
        { on: 'PMX1', line: 'zpool status -v archive' },
        { on: 'PMX1', line: 'zpool events | uniq -cf 4' },
      ],
      checks: [
        {
          id: 'known',
          isMet: (world) => lostFiles(world, 'PMX1', 'archive') > 0,
          ...goal({ de: 'ZFS hat den Schaden erkannt', en: 'ZFS has detected the corruption' }),
        },
      ],
      questions: [
        {
          id: 'file',
          question: { de: 'Welche Datei ist beschädigt?', en: 'Which file is corrupt?' },
          key: (world) => {
            const damaged = damagedNames(world, 'PMX1', 'archive');
            return {
              type: 'single',
              options: FILES.map((file) =>
                option(
                  same(file),
                  damaged.some((name) => name.endsWith(file)),
                  {
                    de: 'Der Name steht mit `-v` am Ende von `zpool status`.',
                    en: '`zpool status -v` lists its name at the end.',
                  },
                ),
              ),
            };
          },
        },
      ],
      hints: [
        {
          de: 'Ein Scrub liest jeden Block. Danach nennt `zpool status -v` die betroffenen Dateien.',
          en: 'A scrub reads every block. Afterwards, `zpool status -v` lists the affected files.',
        },
        same('`zpool scrub -w archive; zpool status -v archive`'),
      ],
    },
    {
      ...STEP,
      id: 'restore',
      title: { de: 'Die Datei wiederherstellen', en: 'Restore the file' },
      caption: {
        de: 'Ersetzen Sie die Datei durch die Kopie aus `/root/monday`. Setzen Sie die Fehlerzähler zurück und starten Sie einen weiteren Scrub.',
        en: 'Replace the file with its copy from `/root/monday`. Clear the error counters and run another scrub.',
      },
      say: {
        de: 'Erst der Scrub bestätigt, dass sonst nichts fehlt. `zpool clear` allein setzt nur die Zähler zurück.',
        en: 'Only the scrub confirms that nothing else is missing. `zpool clear` alone just resets the counters.',
      },
      commands: [
        { on: 'PMX1', line: `rm /archive/${HIT}; cp /root/monday/${HIT} /archive/` },
        { on: 'PMX1', line: 'zpool sync; zpool clear archive; zpool scrub -w archive' },
        { on: 'PMX1', line: 'zpool status -v archive' },
      ],
      checks: [isBack, isWhole],
      hints: [
        {
          de: 'Die Fehlerliste wird erst durch den nächsten Scrub aktualisiert.',
          en: 'The list of errors is only updated by the next scrub.',
        },
        {
          de: '`rm /archive/DATEI; cp /root/monday/DATEI /archive/`, dann `zpool sync; zpool clear POOL; zpool scrub -w POOL`',
          en: '`rm /archive/FILE; cp /root/monday/FILE /archive/`, then `zpool sync; zpool clear POOL; zpool scrub -w POOL`',
        },
      ],
    },
  ],
  wrongTurn: {
    at: 'restore',
    step: {
      ...STEP,
      id: 'overwrite',
      title: { de: 'Das gute Backup überschreiben', en: 'Overwriting the good backup' },
      caption: {
        de: 'Jemand startet vor der Reparatur das übliche Backup: `cp /archive/*.dat /root/monday`.',
        en: 'Someone runs the usual backup before starting the repair: `cp /archive/*.dat /root/monday`.',
      },
      say: {
        de: '`cp` hat die gute Kopie geleert und ist am ersten defekten Block gescheitert. Das Backup vom Montag ist unbrauchbar.',
        en: '`cp` truncated the good copy, then failed at the first corrupt block. Monday’s backup is now useless.',
      },
      commands: [
        { on: 'PMX1', line: 'cp /archive/*.dat /root/monday' },
        { on: 'PMX1', line: 'ls -l /root/monday' },
      ],
      checks: [
        {
          id: 'gone',
          isMet: (world) => fileBytes(world, 'PMX1', `/root/monday/${HIT}`) < FILE_BYTES,
          reason: { de: 'Die Kopie ist noch intakt.', en: 'The copy is still intact.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'older',
      title: { de: 'Ein älteres Backup verwenden', en: 'Use an older backup' },
      caption: {
        de: 'Stellen Sie die Datei aus `/root/sunday` wieder her.',
        en: 'Restore the file from `/root/sunday`.',
      },
      say: {
        de: 'Überschreiben Sie nie Ihr einziges Backup. Bewahren Sie mehrere Generationen auf.',
        en: 'Never overwrite your only backup. Keep several generations.',
      },
      commands: [
        { on: 'PMX1', line: `rm /archive/${HIT}; cp /root/sunday/${HIT} /archive/` },
        { on: 'PMX1', line: 'zpool sync; zpool clear archive; zpool scrub -w archive' },
      ],
      checks: [isBack, isWhole],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Der monatliche Scrub findet solche Dateien, bevor das letzte gute Backup abläuft; der ZFS Event Daemon (ZED) meldet sie per E-Mail.',
    en: 'The commands are the same. The monthly scrub finds such files before the last good backup expires; the ZFS event daemon (ZED) notifies you by email.',
  },
};
