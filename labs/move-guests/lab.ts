/** L1.2: both guests leave PMX1 before its maintenance, one of them without its clients noticing. */
import { answersOn, runsOn } from '../../src/course/exercise/facts/cluster.ts';
import { outageMs } from '../../src/course/exercise/facts/outages.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { goal, STEP } from '../lab-steps.ts';
import { addGuests } from '../live-demo/add-guests.ts';
import { shareStorage } from '../live-demo/share-storage.ts';

const MOVE_VM = 'qm migrate 100 PMX2 --online --with-local-disks';
/** Longer than any pause of a live migration. */
const NOTICED_MS = 1000;

export const lab: Lab = {
  id: 'L1.2',
  title: { de: 'PMX1 für die Wartung räumen', en: 'Clear PMX1 for maintenance' },
  goal: {
    de: 'Auf PMX1 laufen VM 100 und Container 101. PMX1 braucht neue Firmware, also ziehen beide nach PMX2 um.',
    en: 'VM 100 and container 101 run on PMX1. PMX1 needs new firmware, so both move to PMX2.',
  },
  scenario: 'pair',
  before: [...shareStorage, ...addGuests].filter(({ isMilestone }) => isMilestone),
  steps: [
    {
      ...STEP,
      id: 'vm',
      title: { de: 'Die VM live migrieren', en: 'Live-migrate the VM' },
      caption: {
        de: 'Migrieren Sie VM 100 mit `qm migrate` im laufenden Betrieb nach PMX2. Ihre Disk liegt auf lokalem Storage.',
        en: 'Use `qm migrate` to move VM 100 to PMX2 while it is running. Its disk is on local storage.',
      },
      say: {
        de: 'Das Log nennt unter „downtime“ eine Pause von Millisekunden. Von der Disk wurden nur die Änderungen seit der letzten Replikation übertragen.',
        en: 'The log shows a “downtime” of milliseconds. Only the disk changes since the last replication were transferred.',
      },
      commands: [{ on: 'PMX1', line: MOVE_VM }],
      checks: [
        {
          id: 'moved',
          isMet: (world) => answersOn(world, 'PMX2', '100'),
          ...goal({ de: 'VM 100 läuft auf PMX2', en: 'VM 100 is running on PMX2' }),
        },
        {
          id: 'unnoticed',
          isMet: (world) => outageMs(world, '100') < NOTICED_MS,
          reason: {
            de: 'VM 100 war zwischendurch nicht erreichbar. Setzen Sie den Schritt zurück und migrieren Sie live.',
            en: 'VM 100 had an outage. Reset the step and migrate it live.',
          },
        },
      ],
      hints: [
        {
          de: '`--online` migriert die laufende VM, `--with-local-disks` nimmt lokale Disks mit.',
          en: '`--online` migrates a running VM, and `--with-local-disks` includes its local disks.',
        },
        {
          de: '`qm migrate VMID ZIEL --online --with-local-disks`',
          en: '`qm migrate VMID TARGET --online --with-local-disks`',
        },
      ],
    },
    {
      ...STEP,
      id: 'container',
      conceal: true,
      title: { de: 'Den Container migrieren', en: 'Migrate the container' },
      caption: {
        de: 'Migrieren Sie Container 101 mit `pct migrate` nach PMX2. Er schreibt jede Sekunde die Zeit in eine Datei. Suchen Sie auf PMX2 die Lücke darin: `pct exec 101 -- tail -n 30 /root/heartbeat`',
        en: 'Move container 101 to PMX2 with `pct migrate`. It logs the time to a file every second. On PMX2, find the gap in it: `pct exec 101 -- tail -n 30 /root/heartbeat`',
      },
      say: {
        de: 'PMX1 ist jetzt frei für die Wartung. Container starten bei der Migration neu; planen Sie dafür ein Wartungsfenster.',
        en: 'PMX1 is ready for maintenance. Containers restart when they migrate, so schedule a maintenance window.',
      },
      commands: [
        { on: 'PMX1', line: 'pct migrate 101 PMX2 --restart' },
        { on: 'PMX2', line: 'sleep 5; pct exec 101 -- tail -n 12 /root/heartbeat' },
      ],
      checks: [
        {
          id: 'moved',
          isMet: (world) => answersOn(world, 'PMX2', '101') && !runsOn(world, 'PMX1', '100'),
          ...goal({ de: 'Container 101 läuft auf PMX2', en: 'Container 101 is running on PMX2' }),
        },
      ],
      questions: [
        {
          id: 'gap',
          question: {
            de: 'Wie lange war der Container nicht erreichbar?',
            en: 'How long was the container down?',
          },
          key: (world) => ({
            type: 'numeric',
            answer: { value: outageMs(world, '101') / 1000, unit: 's', tolerance: 1.5 },
            why: {
              de: 'So lange dauerten Herunterfahren, Umzug und Start.',
              en: 'That is how long shutting down, moving and starting took.',
            },
            errors: [
              {
                value: 0,
                why: {
                  de: 'Das gilt für die VM. In der Heartbeat-Datei des Containers fehlen Zeilen.',
                  en: 'That applies to the VM. The container’s heartbeat file has a gap.',
                },
              },
            ],
          }),
        },
      ],
      hints: [
        {
          de: '`pct migrate` mit `--restart`: Container können nicht im laufenden Betrieb umziehen.',
          en: '`pct migrate` with `--restart`: containers cannot move while they run.',
        },
        {
          de: 'Auf PMX1: `pct migrate VMID ZIEL --restart`. Auf PMX2: `pct exec 101 -- tail -n ZEILEN /root/heartbeat`. Suchen Sie den Sprung in den Zeitstempeln.',
          en: 'On PMX1: `pct migrate VMID TARGET --restart`. On PMX2: `pct exec 101 -- tail -n LINES /root/heartbeat`. Look for the jump in the timestamps.',
        },
      ],
    },
  ],
  wrongTurn: {
    at: 'vm',
    step: {
      ...STEP,
      id: 'offline',
      title: { de: 'Unnötig offline migrieren', en: 'Migrating offline unnecessarily' },
      caption: {
        de: 'Der erste Versuch wird abgelehnt: „can’t live migrate attached local disks“. Also fährt jemand die VM herunter und zieht sie ausgeschaltet um.',
        en: 'The first attempt is refused: “can’t live migrate attached local disks”. So somebody shuts the VM down and moves it while it is off.',
      },
      say: {
        de: 'Die VM war nicht erreichbar, bis Windows neu gestartet war. Mit `--with-local-disks` wäre das vermeidbar gewesen.',
        en: 'The VM was down until Windows had booted again. `--with-local-disks` would have avoided that.',
      },
      commands: [
        { on: 'PMX1', line: 'qm migrate 100 PMX2 --online' },
        { on: 'PMX1', line: 'qm shutdown 100; qm migrate 100 PMX2' },
        { on: 'PMX2', line: 'qm start 100' },
      ],
      checks: [
        {
          id: 'noticed',
          isMet: (world) => answersOn(world, 'PMX2', '100') && outageMs(world, '100') > NOTICED_MS,
          reason: { de: 'Es gab keine Unterbrechung.', en: 'There was no interruption.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'back',
      title: { de: 'Live zurückmigrieren', en: 'Migrate back live' },
      caption: {
        de: 'Nach der Wartung zieht die VM mit beiden Optionen zurück.',
        en: 'After the maintenance the VM moves back with both options.',
      },
      say: { de: 'Diesmal merkt es niemand.', en: 'Nobody notices this time.' },
      commands: [{ on: 'PMX2', line: 'qm migrate 100 PMX1 --online --with-local-disks' }],
      checks: [
        {
          id: 'home',
          isMet: (world) => answersOn(world, 'PMX1', '100') && outageMs(world, '100') < NOTICED_MS,
          reason: {
            de: 'VM 100 wurde nicht ohne Unterbrechung nach PMX1 migriert.',
            en: 'VM 100 was not migrated to PMX1 without interruption.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Bei viel Arbeitsspeicher dauert der Umzug länger, und unterstützt ist die Live-Migration nur zwischen CPUs desselben Herstellers.',
    en: 'The commands are the same. With a lot of memory the move takes longer, and live migration is supported only between CPUs from the same vendor.',
  },
};
