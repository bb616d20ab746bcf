/** L5.2: what a power cut takes from asynchronous writes, and what it does not take from synchronous ones. */
import { isUp } from '../../src/course/exercise/facts/cluster.ts';
import { isSynchronous, lineCount } from '../../src/course/exercise/facts/datasets.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import type { ShellWorld } from '../../src/shell/types.ts';
import { found, goal, STEP } from '../lab-steps.ts';
import { same } from '../options.ts';

const LOOP = 'while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done';
const ENOUGH = 8;

function lines(world: Readonly<ShellWorld>, dataset: string): number {
  return lineCount(world, 'PMX1', dataset, 'log');
}

const powerOff = { kind: 'power-off', host: 'PMX1' } as const;
const powerOn = { kind: 'power-on', host: 'PMX1' } as const;

export const lab: Lab = {
  id: 'L5.2',
  title: { de: 'Datenverlust beim Stromausfall messen', en: 'Measure data loss after a power cut' },
  goal: {
    de: 'Auf PMX1 gibt es die Datasets tank/a und tank/b. Sie schreiben in beide dasselbe, ziehen den Stecker und vergleichen.',
    en: 'Write the same data to the datasets tank/a and tank/b on PMX1, pull the plug and compare what is left.',
  },
  scenario: 'pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      { de: 'Zwei Datasets.', en: 'Two datasets.' },
      'zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B',
      'zfs create tank/a; zfs create tank/b; clear',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'sync',
      title: { de: 'Synchrones Schreiben einschalten', en: 'Enable synchronous writes' },
      caption: {
        de: 'Setzen Sie die Eigenschaft `sync` von tank/b so, dass jeder Schreibzugriff synchron ist. Lassen Sie tank/a unverändert.',
        en: 'Set the `sync` property of tank/b so that every write is synchronous. Leave tank/a unchanged.',
      },
      say: {
        de: 'Jeder Schreibzugriff auf tank/b geht jetzt zuerst ins ZFS Intent Log (ZIL).',
        en: 'Every write to tank/b now goes to the ZFS intent log (ZIL) first.',
      },
      commands: [{ on: 'PMX1', line: 'zfs set sync=always tank/b' }],
      checks: [
        {
          id: 'always',
          isMet: (world) => isSynchronous(world, 'PMX1', 'tank/b') && !isSynchronous(world, 'PMX1', 'tank/a'),
          ...goal({
            de: 'Nur tank/b schreibt immer synchron',
            en: 'Only tank/b always writes synchronously',
          }),
        },
      ],
      hints: [
        {
          de: '`sync` kennt die Werte `standard`, `always` und `disabled`.',
          en: '`sync` can be `standard`, `always` or `disabled`.',
        },
        same('`zfs set sync=always DATASET`'),
      ],
    },
    {
      ...STEP,
      id: 'write',
      title: { de: 'In beide Datasets schreiben', en: 'Write to both datasets' },
      caption: {
        de: `Starten Sie diese Schleife auf PMX1. Sie schreibt jede Sekunde eine Zeile in beide Logs: \`${LOOP}\``,
        en: `Start this loop on PMX1. It appends a line to both logs every second: \`${LOOP}\``,
      },
      say: {
        de: 'Aus Sicht des Programms ist jede Zeile in beiden Logs gespeichert.',
        en: 'From the program’s point of view, every line has been saved to both logs.',
      },
      commands: [{ on: 'PMX1', line: LOOP, until: (world) => lines(world, 'tank/a') >= ENOUGH }],
      checks: [
        {
          id: 'written',
          isMet: (world) => ['tank/a', 'tank/b'].every((dataset) => lines(world, dataset) >= ENOUGH),
          ...goal({
            de: `Beide Logs haben mindestens ${ENOUGH} Zeilen`,
            en: `Both logs have at least ${ENOUGH} lines`,
          }),
        },
      ],
      hints: [
        {
          de: `Kopieren Sie die Schleife ins Terminal und lassen Sie sie laufen: \`${LOOP}\``,
          en: `Paste the loop into the terminal and leave it running: \`${LOOP}\``,
        },
      ],
    },
    {
      ...STEP,
      id: 'crash',
      // No time passes after Ctrl-C, so the last transaction group stays open until the power cut.
      waitMs: 0,
      title: { de: 'Den Strom unterbrechen', en: 'Cut the power' },
      caption: {
        de: 'Trennen Sie PMX1 vom Strom, während die Schleife läuft. Schalten Sie ihn wieder ein und zählen Sie mit `wc -l` die Zeilen beider Logs.',
        en: 'Cut the power to PMX1 while the loop is running. Power it on again and count the lines of both logs with `wc -l`.',
      },
      say: {
        de: 'Der Pool ist ohne fsck konsistent. Die in tank/a fehlenden Zeilen lagen noch in der offenen Transaktionsgruppe.',
        en: 'The pool is consistent without fsck. The lines missing from tank/a were still in the open transaction group.',
      },
      faults: [powerOff, powerOn],
      commands: [{ on: 'PMX2', line: 'sleep 90; ssh PMX1 wc -l /tank/a/log /tank/b/log' }],
      buttons: [
        { label: { de: 'PMX1 vom Strom trennen', en: 'Cut power to PMX1' }, fault: powerOff },
        { label: { de: 'PMX1 einschalten', en: 'Power on PMX1' }, fault: powerOn },
      ],
      checks: [
        {
          id: 'lost',
          isMet: (world) => isUp(world, 'PMX1') && lines(world, 'tank/b') > lines(world, 'tank/a'),
          ...goal({
            de: 'PMX1 läuft wieder und die Logs sind verschieden lang',
            en: 'PMX1 is back up and the logs differ in length',
          }),
          advice: {
            when: (world) => isUp(world, 'PMX1') && world.shell.sessions.PMX1?.mode !== 'busy',
            text: {
              de: 'Die Schleife läuft nicht mehr. Starten Sie sie erneut und trennen Sie den Strom, während sie läuft.',
              en: 'The loop has stopped. Start it again and cut the power while it is running.',
            },
          },
        },
      ],
      questions: [
        {
          id: 'missing',
          question: {
            de: 'Wie viele Zeilen hat `/tank/a/log` weniger?',
            en: 'How many lines are missing from `/tank/a/log`?',
          },
          key: (world) => {
            const [a, b] = [lines(world, 'tank/a'), lines(world, 'tank/b')];
            return {
              type: 'numeric',
              answer: { value: b - a, tolerance: 0 },
              why: {
                de: 'Mehr als etwa fünf werden es nie: So lange bleibt eine Transaktionsgruppe offen.',
                en: 'It is never more than about five: that is how long a transaction group stays open.',
              },
              errors: [
                { value: a, why: { de: 'So viele sind noch da.', en: 'That is how many are still there.' } },
              ],
            };
          },
        },
      ],
      hints: [
        {
          de: 'Melden Sie sich nach dem Neustart mit Enter wieder an PMX1 an, oder nutzen Sie SSH von PMX2 aus.',
          en: 'After the reboot, press Enter to log in to PMX1 again, or use SSH from PMX2.',
        },
        {
          de: 'Auf PMX2: `ssh PMX1 wc -l /tank/a/log /tank/b/log`',
          en: 'On PMX2: `ssh PMX1 wc -l /tank/a/log /tank/b/log`',
        },
      ],
    },
  ],
  onHardware: {
    de: 'Datenbanken brauchen `sync=always` nicht: Sie rufen selbst `fsync` auf. Auf echten Disks bremst die Einstellung. Bestätigt eine Disk Daten, die erst in ihrem ungeschützten Cache liegen, hilft auch das ZIL nicht.',
    en: 'Databases do not need `sync=always`: they call `fsync` themselves. On real disks, the setting slows writes down. Even the ZIL cannot help if a disk acknowledges data that is only in its unprotected cache.',
  },
};
