/** Fifth part of the demo: guests change their node, and replication turns round with them. */

import type { ScriptStep } from '../../src/course/demo/screenplay.ts';
import { answersOn, replicationTarget } from '../../src/course/exercise/facts/cluster.ts';
import { areHome } from './homecoming.ts';
import { SHOW_JOBS } from './lab-sheet.ts';

export const moveGuests: readonly ScriptStep[] = [
  {
    id: 'migrate-live',
    title: { de: 'VM live migrieren', en: 'Live-migrate the VM' },
    commands: [
      {
        on: 'PMX1',
        line: "qm migrate 100 PMX2 --online --with-local-disks | grep -E 'downtime|migration finished'",
      },
    ],
    highlight: [/downtime \d+ ms/],
    caption: {
      de: 'Wir migrieren VM 100 im laufenden Betrieb nach PMX2. Wie lange steht sie dabei still?',
      en: 'We migrate VM 100 to PMX2 while it is running. How long will it pause?',
    },
    result: {
      de: 'VM 100 läuft auf PMX2. Sie war nur für Millisekunden angehalten.',
      en: 'VM 100 is running on PMX2. It paused for only milliseconds.',
    },
    say: {
      de: 'Dank des Replikats werden nur die letzten Änderungen der Disk und der Arbeitsspeicher übertragen. Die Heartbeat-Datei hat danach keine Lücke.',
      en: 'Thanks to the replica, only the latest disk changes and the memory are transferred. There is no gap in the heartbeat file.',
    },
    checks: [
      {
        id: 'moved',
        isMet: (world) => answersOn(world, 'PMX2', '100'),
        reason: { de: 'VM 100 läuft nicht auf PMX2.', en: 'VM 100 is not running on PMX2.' },
      },
    ],
    isMilestone: true,
    timeoutMs: 180_000,
  },
  {
    id: 'turned',
    title: { de: 'Replikationsrichtung prüfen', en: 'Check the replication target' },
    commands: [{ on: 'PMX2', line: SHOW_JOBS }],
    highlight: [/^100-0 .*local\/PMX1/],
    caption: {
      de: 'Die VM läuft jetzt auf dem bisherigen Ziel der Replikation. Was wird aus ihrem Job?',
      en: 'The VM now runs on what used to be the replication target. What happens to its job?',
    },
    result: {
      de: 'Proxmox VE hat die Richtung automatisch umgekehrt. Das Ziel ist jetzt PMX1.',
      en: 'Proxmox VE has reversed the direction automatically. The target is now PMX1.',
    },
    say: {
      de: 'Nummer und Zeitplan des Jobs bleiben gleich. Die Disk auf PMX1 dient jetzt als Replikat.',
      en: 'The job keeps its ID and schedule. The disk on PMX1 now serves as the replica.',
    },
    checks: [
      {
        id: 'target',
        isMet: (world) => replicationTarget(world, 'PMX2', '100-0') === 'PMX1',
        reason: {
          de: 'Job 100-0 repliziert nicht von PMX2 nach PMX1.',
          en: 'Job 100-0 does not replicate from PMX2 to PMX1.',
        },
      },
    ],
    isMilestone: false,
    timeoutMs: 30_000,
  },
  {
    id: 'migrate-restart',
    title: { de: 'Container migrieren', en: 'Migrate the container' },
    commands: [
      { on: 'PMX1', line: 'pct migrate 101 PMX2 --restart' },
      { on: 'PMX2', line: 'qm migrate 100 PMX1 --online --with-local-disks | tail -n 1' },
      { on: 'PMX2', line: "pct migrate 101 PMX1 --restart | grep -E 'shutdown|container|finished'" },
    ],
    highlight: [/shutdown CT 101/, /start container on target/],
    caption: {
      de: 'Wir migrieren auch den Container nach PMX2 und holen dann beide Gäste zurück.',
      en: 'We migrate the container to PMX2 as well, then move both guests back.',
    },
    result: {
      de: 'Beide Gäste laufen wieder auf PMX1. Der Container musste für jede Migration neu starten.',
      en: 'Both guests are back on PMX1. The container had to restart for each migration.',
    },
    say: {
      de: 'Die Prozesse eines Containers laufen im Kernel des Nodes und lassen sich nicht live migrieren. In seiner Heartbeat-Datei fehlen deshalb einige Sekunden.',
      en: 'A container’s processes run on the node’s kernel and cannot be migrated live. Its heartbeat file is therefore missing a few seconds.',
    },
    checks: [areHome],
    isMilestone: true,
    timeoutMs: 180_000,
  },
];
