/** Last part of the demo: what only PMX1 still has is saved, then everything goes home. */

import type { ScriptStep } from '../../src/course/demo/screenplay.ts';
import {
  areJobsOff,
  isPoolHealthy,
  isReplicated,
  isStartedByHa,
  isUp,
  staysAway,
  votes,
} from '../../src/course/exercise/facts/cluster.ts';
import { areHome, isBack } from './homecoming.ts';
import { SHOW_JOBS, SHOW_VOTES } from './lab-sheet.ts';

export const comeHome: readonly ScriptStep[] = [
  {
    id: 'hold',
    title: { de: 'Replikation und Failback anhalten', en: 'Pause replication and failback' },
    commands: [
      { on: 'PMX2', line: 'pvesr disable 100-0' },
      { on: 'PMX2', line: 'pvesr disable 101-0' },
      { on: 'PMX2', line: 'ha-manager set vm:100 --failback 0' },
      { on: 'PMX2', line: 'ha-manager set ct:101 --failback 0' },
    ],
    verify: [{ on: 'PMX2', line: SHOW_JOBS }],
    highlight: [/^10[01]-0 +No /],
    caption: {
      de: 'Die fehlenden Daten liegen noch auf PMX1. Wir schützen sie, bevor wir den Node einschalten.',
      en: 'The missing data is still on PMX1. We protect it before we power the node on.',
    },
    result: {
      de: 'Jobs und Failback sind deaktiviert. Die Disks auf PMX1 werden vorerst nicht überschrieben.',
      en: 'The jobs and failback are disabled. Nothing will overwrite the disks on PMX1 for now.',
    },
    say: {
      de: 'Die Replikation läuft jetzt von PMX2 nach PMX1. Schon ihr erster Lauf würde die nicht replizierten Daten löschen, ebenso eine automatische Rückmigration.',
      en: 'Replication now goes from PMX2 to PMX1. Its first run would erase the unreplicated data, and so would an automatic migration back.',
    },
    checks: [
      {
        id: 'off',
        isMet: (world) => !isUp(world, 'PMX1'),
        reason: { de: 'PMX1 läuft schon wieder.', en: 'PMX1 is running again already.' },
      },
      {
        id: 'held',
        isMet: (world) =>
          areJobsOff(world, 'PMX2', '100-0', '101-0') && staysAway(world, 'PMX2', 'vm:100', 'ct:101'),
        reason: {
          de: 'Replikation oder Failback ist noch eingeschaltet.',
          en: 'Replication or failback is still on.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 60_000,
  },
  {
    id: 'power-on',
    title: { de: 'PMX1 einschalten', en: 'Power PMX1 on' },
    faults: [{ kind: 'power-on', host: 'PMX1' }],
    commands: [],
    settleMs: 10_000,
    verify: [{ on: 'PMX2', line: SHOW_VOTES }],
    highlight: [/^Total votes: +3/],
    caption: {
      de: 'Wir schalten PMX1 wieder ein. Startet er seine bisherigen Gäste?',
      en: 'We power PMX1 on again. Will it start its former guests?',
    },
    result: {
      de: 'PMX1 ist zurück, und der Cluster hat wieder drei Stimmen. Die Gäste bleiben auf PMX2.',
      en: 'PMX1 is back, and the cluster has three votes again. The guests stay on PMX2.',
    },
    say: {
      de: 'Die Konfigurationen der Gäste gehören jetzt zu PMX2. Der Cluster sieht gesund aus, aber die nicht replizierten Daten sind noch nicht gesichert.',
      en: 'The guest configurations now belong to PMX2. The cluster looks healthy, but we have not saved the unreplicated data yet.',
    },
    checks: [isBack],
    isMilestone: true,
    timeoutMs: 300_000,
  },
  {
    id: 'rescue',
    title: { de: 'Nicht replizierte Daten retten', en: 'Rescue the unreplicated data' },
    commands: [
      { on: 'PMX1', line: 'zfs snapshot tank/vm-100-disk-0@rescue' },
      { on: 'PMX1', line: 'zfs send tank/vm-100-disk-0@rescue | zfs recv tank/rescue-100' },
      { on: 'PMX1', line: 'zfs list' },
    ],
    highlight: [/^tank\/rescue-100 /],
    caption: {
      de: 'Auf PMX1 erstellen wir einen Snapshot der alten VM-Disk und kopieren ihn.',
      en: 'On PMX1, we take a snapshot of the old VM disk and copy it.',
    },
    result: {
      de: 'tank/rescue-100 enthält die Disk mit dem Stand zum Zeitpunkt des Stromausfalls.',
      en: 'tank/rescue-100 holds the disk as it was at the moment of the power cut.',
    },
    say: {
      de: 'Der Snapshot allein genügt nicht, denn die Replikation würde ihn entfernen. Anhand der Kopie kann die Fachabteilung entscheiden, was nachgetragen wird. Auf die Daten des Test-Containers verzichten wir; tank/subvol-101-disk-0 ließe sich genauso retten.',
      en: 'The snapshot alone is not enough, because replication would remove it. With the copy, the owners of the data can decide what to restore. We do not need the test container’s data, but tank/subvol-101-disk-0 could be rescued the same way.',
    },
    checks: [],
    isMilestone: false,
    timeoutMs: 120_000,
  },
  {
    id: 'replicate-back',
    title: { de: 'Replikation fortsetzen', en: 'Resume replication' },
    commands: [
      { on: 'PMX2', line: 'pvesr enable 100-0' },
      { on: 'PMX2', line: 'pvesr enable 101-0' },
      { on: 'PMX2', line: 'pvesr schedule-now 100-0' },
    ],
    verify: [{ on: 'PMX2', line: SHOW_JOBS }],
    highlight: [/^10[01]-0 +Yes +local\/PMX1/],
    caption: {
      de: 'Wir aktivieren beide Jobs wieder und warten ihren ersten Lauf ab.',
      en: 'We enable both jobs again and wait for their first run.',
    },
    result: {
      de: 'PMX1 hat aktuelle Replikate. Der alte Stand der VM liegt nur noch in unserer Kopie.',
      en: 'PMX1 has up-to-date replicas. The old state of the VM now exists only in our copy.',
    },
    say: {
      de: 'zfs recv -F setzt die alte Disk auf den gemeinsamen Snapshot zurück und spielt dann die Änderungen von PMX2 ein.',
      en: 'zfs recv -F rolls the old disk back to the common snapshot, then applies the changes from PMX2.',
    },
    checks: [
      {
        id: 'synced',
        isMet: (world) => isReplicated(world, 'PMX2', '100-0', '101-0'),
        reason: {
          de: 'Die Replikation nach PMX1 ist noch nicht gelungen.',
          en: 'The replication to PMX1 has not succeeded yet.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 600_000,
  },
  {
    id: 'home',
    title: { de: 'Gäste zurückmigrieren', en: 'Migrate the guests back' },
    commands: [
      { on: 'PMX2', line: 'ha-manager migrate vm:100 PMX1' },
      { on: 'PMX2', line: 'ha-manager migrate ct:101 PMX1' },
    ],
    verify: [{ on: 'PMX2', line: 'ha-manager status | grep service' }],
    highlight: [/^service .*\(PMX1, started\)/],
    caption: {
      de: 'Der HA-Manager soll beide Gäste zurück nach PMX1 migrieren.',
      en: 'We ask the HA manager to migrate both guests back to PMX1.',
    },
    result: {
      de: 'Beide Gäste laufen auf PMX1. Die VM wurde live migriert, der Container neu gestartet.',
      en: 'Both guests are running on PMX1. The VM migrated live, and the container restarted.',
    },
    say: {
      de: 'Der Befehl kehrt sofort zurück, und der HA-Manager migriert im Hintergrund. Dank der Replikate sind nur wenige Daten zu übertragen.',
      en: 'The command returns at once, and the HA manager migrates in the background. Thanks to the replicas, there is little data to transfer.',
    },
    checks: [
      areHome,
      {
        id: 'settled',
        isMet: (world) => isStartedByHa(world, 'PMX2', 'PMX1', 'vm:100', 'ct:101'),
        reason: {
          de: 'Der HA-Manager hat die Migration noch nicht abgeschlossen.',
          en: 'The HA manager has not finished the migration yet.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 600_000,
  },
  {
    id: 'tidy',
    title: { de: 'Abschlussprüfung', en: 'Run the final checks' },
    commands: [
      { on: 'PMX1', line: 'ha-manager set vm:100 --failback 1' },
      { on: 'PMX1', line: 'ha-manager set ct:101 --failback 1' },
      { on: 'PMX1', line: 'zpool status -x' },
      { on: 'PMX1', line: 'pvecm status | grep Total' },
      { on: 'PMX1', line: SHOW_JOBS },
    ],
    highlight: [/^all pools are healthy/, /^Total votes: +3/, /^10[01]-0 +Yes /],
    showsOutage: true,
    caption: {
      de: 'Wir aktivieren Failback wieder und prüfen Pool, Quorum und Replikation.',
      en: 'We turn failback on again and check the pool, quorum and replication.',
    },
    result: {
      de: 'Der Cluster ist wieder redundant. Zum Schluss die Bilanz des Stromausfalls für VM 100.',
      en: 'The cluster is redundant again. Here is what the power cut cost VM 100.',
    },
    say: {
      de: 'Prüfen Sie diese drei Punkte nach jedem Ausfall, auch wenn die Anwender längst wieder arbeiten.',
      en: 'Run these three checks after every outage, even if your users are already back at work.',
    },
    checks: [
      {
        id: 'whole',
        isMet: (world) => isPoolHealthy(world, 'PMX1', 'tank') && votes(world, 'PMX1')?.total === 3,
        reason: {
          de: 'Pool oder Cluster sind noch nicht wieder vollständig.',
          en: 'The pool or the cluster is still degraded.',
        },
      },
    ],
    isMilestone: false,
    timeoutMs: 60_000,
  },
];
