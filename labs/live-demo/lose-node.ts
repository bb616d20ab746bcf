/** Sixth part of the demo: HA is armed, PMX1 loses its power, and the guests come up on PMX2. */

import type { ScriptStep } from '../../src/course/demo/screenplay.ts';
import { answersOn, isQuorate, isStartedByHa, isUp, votes } from '../../src/course/exercise/facts/cluster.ts';
import type { ShellWorld } from '../../src/shell/types.ts';
import { SHOW_VOTES } from './lab-sheet.ts';

const SERVICES = ['vm:100', 'ct:101'] as const;

function areRecovered(world: Readonly<ShellWorld>): boolean {
  return isStartedByHa(world, 'PMX2', 'PMX2', ...SERVICES);
}

export const loseNode: readonly ScriptStep[] = [
  {
    id: 'arm',
    title: { de: 'HA aktivieren', en: 'Enable HA' },
    commands: [
      { on: 'PMX1', line: 'ha-manager add vm:100 --state started' },
      { on: 'PMX1', line: 'ha-manager add ct:101 --state started' },
      {
        on: 'PMX1',
        line: 'ha-manager rules add node-affinity home --resources vm:100,ct:101 --nodes PMX1:2,PMX2:1',
      },
      { on: 'PMX1', line: 'sleep 20; ha-manager status' },
    ],
    highlight: [/^service .*\(PMX1, started\)/],
    caption: {
      de: 'Wir aktivieren Hochverfügbarkeit (HA) für beide Gäste. Eine Regel soll PMX1 bevorzugen.',
      en: 'We enable high availability (HA) for both guests and add a rule that prefers PMX1.',
    },
    result: {
      de: 'Beide Gäste sind HA-Ressourcen. Fällt ihr Node aus, startet der Cluster sie auf dem anderen.',
      en: 'Both guests are HA resources. If their node fails, the cluster restarts them on the other.',
    },
    say: {
      de: 'Achten Sie darauf, welcher Node Master ist. Fällt der Master aus, muss erst ein anderer Node seine Rolle übernehmen, und der Failover dauert länger.',
      en: 'Note which node is the master. If the master fails, another node has to take over its role first, and the failover takes longer.',
    },
    checks: [
      {
        id: 'started',
        isMet: (world) => isStartedByHa(world, 'PMX1', 'PMX1', ...SERVICES),
        reason: {
          de: 'HA führt nicht beide Gäste als „started“ auf PMX1.',
          en: 'HA does not list both guests as “started” on PMX1.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 120_000,
  },
  {
    id: 'plug',
    title: { de: 'Stromausfall auf PMX1', en: 'Cut the power to PMX1' },
    faults: [{ kind: 'power-off', host: 'PMX1' }],
    commands: [],
    settleMs: 10_000,
    verify: [{ on: 'PMX2', line: SHOW_VOTES }],
    highlight: [/^Total votes: +2/, /^Flags: +Quorate/],
    caption: {
      de: 'Wir ziehen den Stecker von PMX1. Achten Sie im Bild auf die Stimmen und die Gäste.',
      en: 'We pull the plug on PMX1. Watch the votes and the guests in the picture.',
    },
    result: {
      de: 'Beide Gäste sind ausgefallen. PMX2 behält mit dem QDevice das Quorum, startet sie aber noch nicht.',
      en: 'Both guests are down. PMX2 keeps quorum with the QDevice, but does not start them yet.',
    },
    say: {
      de: 'Ab jetzt läuft die Ausfallzeit. PMX2 kann einen Stromausfall nicht von einem Netzwerkfehler unterscheiden. Die Gäste könnten also noch auf PMX1 laufen.',
      en: 'The downtime starts now. PMX2 cannot tell a power cut from a network failure, so the guests might still be running on PMX1.',
    },
    checks: [
      {
        id: 'off',
        isMet: (world) => !isUp(world, 'PMX1'),
        reason: { de: 'PMX1 läuft noch.', en: 'PMX1 is still running.' },
      },
      {
        id: 'two-votes',
        isMet: (world) => votes(world, 'PMX2')?.total === 2 && isQuorate(world, 'PMX2'),
        reason: {
          de: 'PMX2 ist nicht mit zwei Stimmen quorate.',
          en: 'PMX2 is not quorate with two votes.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 60_000,
  },
  {
    id: 'recovery',
    title: { de: 'Fencing und Recovery', en: 'Fencing and recovery' },
    commands: [],
    verify: [{ on: 'PMX2', line: "journalctl -u pve-ha-crm -o cat | grep -E 'vm:100.*from|fencing:'" }],
    highlight: [/fencing: acknowledged/],
    caption: {
      de: 'PMX2 wartet, bis PMX1 sicher keine Gäste mehr ausführt. Verfolgen Sie im Bild die Ausfallzeit.',
      en: 'PMX2 waits until PMX1 cannot be running any guests. Watch the downtime in the picture.',
    },
    result: {
      de: 'Der Lock von PMX1 ist abgelaufen, das Fencing bestätigt. Erst dann hat PMX2 die Gäste übernommen.',
      en: 'The lock of PMX1 expired, which confirmed fencing. Only then did PMX2 take over the guests.',
    },
    say: {
      de: 'Liefe PMX1 noch ohne Quorum, hätte sein Watchdog ihn inzwischen neu gestartet. Starten Sie vor „fencing: acknowledged“ keinen Gast von Hand, sonst läuft er womöglich doppelt.',
      en: 'If PMX1 were still running without quorum, its watchdog would have reset it by now. Never start a guest by hand before “fencing: acknowledged”, or you risk running two copies.',
    },
    checks: [
      {
        id: 'recovered',
        isMet: areRecovered,
        reason: {
          de: 'HA führt noch nicht beide Gäste als „started“ auf PMX2.',
          en: 'HA does not list both guests as “started” on PMX2 yet.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 600_000,
  },
  {
    id: 'boot',
    title: { de: 'Gäste booten auf PMX2', en: 'The guests boot on PMX2' },
    commands: [],
    verify: [{ on: 'PMX2', line: 'ha-manager status' }],
    highlight: [/^service .*\(PMX2, started\)/],
    caption: {
      de: 'PMX2 startet die Gäste von ihren Replikaten. Wann ist die VM wieder erreichbar?',
      en: 'PMX2 starts the guests from their replicas. When will the VM be reachable again?',
    },
    result: {
      de: 'Beide Gäste sind wieder erreichbar. Auch das Booten zählt zur Ausfallzeit.',
      en: 'Both guests are reachable again. Boot time counts as downtime too.',
    },
    say: {
      de: '„started“ bedeutet nur, dass der Prozess läuft. Ihre Anwender warten, bis auch Betriebssystem und Anwendung gestartet sind.',
      en: '“started” only means that the process is running. Your users have to wait for the operating system and the application as well.',
    },
    checks: [
      {
        id: 'answer',
        isMet: (world) => ['100', '101'].every((vmid) => answersOn(world, 'PMX2', vmid)),
        reason: {
          de: 'Mindestens ein Gast ist auf PMX2 nicht erreichbar.',
          en: 'At least one guest is unreachable on PMX2.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 180_000,
  },
  {
    id: 'measure',
    title: { de: 'Ausfall messen', en: 'Measure the outage' },
    commands: [
      {
        on: 'PMX2',
        line: 'pct exec 101 -- awk \'NR > 1 && $1 > last + 1 { print "gap:", $1 - last, "s" } { last = $1 }\' /root/heartbeat',
      },
      { on: 'PMX2', line: 'explain | tail -n 5' },
    ],
    highlight: [/^VM.100 /],
    showsOutage: true,
    caption: {
      de: 'Wie lange war VM 100 nicht erreichbar, und wie viele Daten fehlen?',
      en: 'How long was VM 100 unreachable, and how much data is missing?',
    },
    result: {
      de: 'Alles, was die VM seit der letzten Replikation geschrieben hat, fehlt auf PMX2.',
      en: 'Everything the VM wrote after the last replication is missing on PMX2.',
    },
    say: {
      de: 'Die Ausfallzeit hängt von Fencing und Bootdauer ab, der Datenverlust von der letzten Replikation. Hier lief sie erst bei der Migration. Die Heartbeat-Datei gehört zu CT 101, der schneller bootet: Die letzte Lücke darin umfasst seinen Neustart bei der Migration, seinen Datenverlust und seine Ausfallzeit. Den Befehl explain gibt es nur im Simulator.',
      en: 'Downtime depends on fencing and boot time; data loss depends on the last replication, which here ran during the migration. The heartbeat file is from CT 101, which boots faster: the last gap covers that container’s restart during the migration, its data loss and its downtime. The explain command exists only in the simulator.',
    },
    checks: [],
    isMilestone: false,
    timeoutMs: 60_000,
  },
];
