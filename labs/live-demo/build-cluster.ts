/** First part of the demo: two fresh nodes become one cluster. */

import type { ScriptStep } from '../../src/course/demo/screenplay.ts';
import {
  connectedLinks,
  haveSameVersion,
  isClockKept,
  isInCluster,
  isQuorate,
  isUp,
  memberCount,
  roundTripMs,
  votes,
} from '../../src/course/exercise/facts/cluster.ts';
import { CLUSTER, ROOT_PASSWORD, SHOW_VOTES } from './lab-sheet.ts';

/** What Corosync asks of its network (Proxmox VE Administration Guide, cluster network requirements). */
const ROUND_TRIP_MAX_MS = 5;

export const buildCluster: readonly ScriptStep[] = [
  {
    id: 'look-around',
    title: { de: 'Voraussetzungen prüfen', en: 'Check the prerequisites' },
    commands: [
      { on: 'PMX1', line: 'pveversion' },
      { on: 'PMX1', line: 'timedatectl | grep synchronized' },
      { on: 'PMX1', line: 'ping -c3 10.10.10.12 | tail -n 2' },
      { on: 'PMX2', line: 'pveversion' },
      { on: 'PMX2', line: 'timedatectl | grep synchronized' },
      { on: 'PMX2', line: 'ping -c3 10.10.10.11 | tail -n 2' },
    ],
    highlight: [/synchronized: yes/, /^rtt /],
    caption: {
      de: 'Zwei frisch installierte Nodes: Stimmen Version, Uhrzeit und Latenz?',
      en: 'Two freshly installed nodes. Are version, clock and latency fit for a cluster?',
    },
    result: {
      de: 'Die Versionen sind gleich, die Uhren synchron, und die Latenz reicht für Corosync.',
      en: 'The versions match, the clocks are synchronized, and latency is low enough for Corosync.',
    },
    say: {
      de: 'Die beiden Nodes kennen einander noch nicht. Prüfen Sie diese drei Punkte vor jedem Cluster-Aufbau. Corosync braucht eine Latenz unter 5 ms.',
      en: 'The two nodes do not know each other yet. Check these three things before you build any cluster. Corosync needs a latency below 5 ms.',
    },
    checks: [
      {
        id: 'up',
        isMet: (world) => isUp(world, 'PMX1') && isUp(world, 'PMX2'),
        reason: { de: 'PMX1 und PMX2 laufen nicht beide.', en: 'PMX1 and PMX2 are not both running.' },
      },
      {
        id: 'same-version',
        isMet: (world) => haveSameVersion(world, 'PMX1', 'PMX2'),
        reason: {
          de: 'Auf PMX1 und PMX2 läuft nicht dieselbe Version von Proxmox VE.',
          en: 'PMX1 and PMX2 do not run the same version of Proxmox VE.',
        },
      },
      {
        id: 'clock',
        isMet: (world) => isClockKept(world, 'PMX1') && isClockKept(world, 'PMX2'),
        reason: {
          de: 'Auf einem Node läuft chrony nicht: Seine Uhr wird nicht abgeglichen.',
          en: 'chrony is not running on one node, so its clock is not synchronized.',
        },
      },
      {
        id: 'near',
        isMet: (world) =>
          ['corosync0', 'corosync1'].every(
            (network) =>
              (roundTripMs(world, 'PMX1', 'PMX2', network) ?? ROUND_TRIP_MAX_MS) < ROUND_TRIP_MAX_MS,
          ),
        reason: {
          de: 'Auf einem der beiden Corosync-Netze erreichen sich PMX1 und PMX2 nicht in weniger als 5 ms.',
          en: 'On one of the two Corosync networks PMX1 and PMX2 do not reach each other in less than 5 ms.',
        },
      },
    ],
    isMilestone: false,
    timeoutMs: 60_000,
  },
  {
    id: 'create',
    title: { de: 'Cluster erstellen', en: 'Create the cluster' },
    commands: [{ on: 'PMX1', line: `pvecm create ${CLUSTER} --link0 10.10.10.11 --link1 10.10.20.11` }],
    highlight: [/^Writing corosync config/],
    caption: {
      de: 'Wir erstellen den Cluster auf PMX1, mit zwei Corosync-Links in getrennten Netzen.',
      en: 'We create the cluster on PMX1, with two Corosync links on separate networks.',
    },
    result: {
      de: 'Die Corosync-Konfiguration ist geschrieben. PMX1 ist das einzige Mitglied.',
      en: 'The Corosync configuration has been written. PMX1 is the only member.',
    },
    say: {
      de: 'Ein Befehl auf einem Node genügt. Wählen Sie den Namen mit Bedacht, denn er lässt sich später nicht mehr ändern.',
      en: 'One command on one node is enough. Choose the name carefully, because you cannot change it later.',
    },
    checks: [
      {
        id: 'configured',
        isMet: (world) => isInCluster(world, 'PMX1', CLUSTER),
        reason: {
          de: `Auf PMX1 läuft kein Corosync mit dem Cluster „${CLUSTER}“.`,
          en: `PMX1 is not a member of the cluster “${CLUSTER}”.`,
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 60_000,
  },
  {
    id: 'alone',
    title: { de: 'Quorum mit einem Node', en: 'Quorum with one node' },
    commands: [{ on: 'PMX1', line: SHOW_VOTES }],
    highlight: [/^Quorum: +1/],
    caption: {
      de: 'Wie viele Stimmen braucht ein Cluster, der nur aus einem Node besteht?',
      en: 'How many votes does a cluster with a single node need?',
    },
    result: {
      de: 'Eine Stimme genügt. Ein einzelner Node hat immer die Mehrheit.',
      en: 'One vote is enough. A single node always has the majority.',
    },
    say: {
      de: 'Die Zeile „Quorum“ nennt die Stimmen, die der Cluster zum Arbeiten braucht. Behalten Sie diese Zahl im Auge.',
      en: 'The “Quorum” line shows how many votes the cluster needs to operate. Keep an eye on this number.',
    },
    checks: [
      {
        id: 'quorate',
        isMet: (world) => isQuorate(world, 'PMX1'),
        reason: { de: 'PMX1 ist nicht quorate.', en: 'PMX1 is not quorate.' },
      },
    ],
    isMilestone: false,
    timeoutMs: 30_000,
  },
  {
    id: 'join',
    title: { de: 'PMX2 hinzufügen', en: 'Add PMX2' },
    commands: [
      {
        on: 'PMX2',
        line: 'pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12',
        answers: [
          { to: 'password', line: ROOT_PASSWORD },
          { to: 'yes/no', line: 'yes' },
        ],
      },
    ],
    verify: [{ on: 'PMX2', line: 'pvecm nodes' }],
    highlight: [/ PMX2 \(local\)/],
    caption: {
      de: 'Der Beitritt beginnt auf dem neuen Node. Dafür brauchen wir das root-Passwort von PMX1.',
      en: 'We join from the new node. This requires the root password of PMX1.',
    },
    result: {
      de: 'PMX2 ist Mitglied des Clusters. Beide Corosync-Links sind verbunden.',
      en: 'PMX2 has joined the cluster. Both Corosync links are connected.',
    },
    say: {
      de: 'Der Beitritt ersetzt /etc/pve auf PMX2, deshalb darf der Node noch keine Gäste haben. Er bekommt auch ein neues Zertifikat. Melden Sie sich danach in der Weboberfläche neu an.',
      en: 'Joining replaces /etc/pve on PMX2, so the node must not have any guests yet. It also gets a new certificate, so log in to the web interface again.',
    },
    checks: [
      {
        id: 'members',
        isMet: (world) => memberCount(world, 'PMX1') === 2 && memberCount(world, 'PMX2') === 2,
        reason: {
          de: 'PMX1 und PMX2 sehen sich nicht gegenseitig als Mitglieder.',
          en: 'PMX1 and PMX2 do not see each other as members.',
        },
      },
      {
        id: 'links',
        isMet: (world) => connectedLinks(world, 'PMX1') >= 2,
        reason: {
          de: 'Ein Corosync-Link zwischen PMX1 und PMX2 ist unterbrochen.',
          en: 'A Corosync link between PMX1 and PMX2 is down.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 120_000,
  },
  {
    id: 'two-of-two',
    title: { de: 'Quorum mit zwei Nodes', en: 'Quorum with two nodes' },
    commands: [{ on: 'PMX1', line: SHOW_VOTES }],
    highlight: [/^Quorum: +2/],
    caption: {
      de: 'Der Cluster hat jetzt zwei Stimmen. Darf eine davon ausfallen?',
      en: 'The cluster now has two votes. Can it afford to lose one?',
    },
    result: {
      de: 'Nötig sind beide Stimmen. Fällt ein Node aus, verliert auch der andere das Quorum.',
      en: 'Both votes are needed. If one node fails, the other loses quorum.',
    },
    say: {
      de: 'Der Cluster ist jetzt anfälliger als ein einzelner Server, weil er von zwei Rechnern abhängt. Zwei Nodes brauchen eine dritte Stimme.',
      en: 'The cluster is now more fragile than a single server, because it depends on two machines. Two nodes need a third vote.',
    },
    checks: [
      {
        id: 'quorum',
        isMet: (world) => votes(world, 'PMX1')?.quorum === 2 && isQuorate(world, 'PMX1'),
        reason: {
          de: 'PMX1 ist nicht quorate mit Quorum 2.',
          en: 'PMX1 is not quorate with a quorum of 2.',
        },
      },
    ],
    isMilestone: false,
    timeoutMs: 30_000,
  },
];
