/** Second part of the demo: a third vote from outside the cluster. */

import type { ScriptStep } from '../../src/course/demo/screenplay.ts';
import {
  hasDeviceVote,
  hasPackage,
  isQuorate,
  isRunning,
  votes,
} from '../../src/course/exercise/facts/cluster.ts';
import { ROOT_PASSWORD, SHOW_VOTES } from './lab-sheet.ts';

export const addWitness: readonly ScriptStep[] = [
  {
    id: 'witness',
    title: { de: 'QDevice-Host vorbereiten', en: 'Prepare the QDevice host' },
    commands: [{ on: 'zeuge', line: 'apt install corosync-qnetd', answers: [{ to: '[Y/n]', line: 'y' }] }],
    verify: [{ on: 'zeuge', line: 'systemctl is-active corosync-qnetd' }],
    highlight: [/^active$/],
    caption: {
      de: 'Die dritte Stimme soll von „zeuge“ kommen, einem kleinen Debian-Host außerhalb des Clusters.',
      en: 'The third vote will come from “zeuge” (witness), a small Debian host outside the cluster.',
    },
    result: {
      de: 'Der Dienst corosync-qnetd läuft und wartet auf TCP-Port 5403 auf die Nodes.',
      en: 'The corosync-qnetd service is running and listens for the nodes on TCP port 5403.',
    },
    say: {
      de: 'Ein kleiner Rechner genügt, denn er speichert keine Daten der Gäste. Er darf aber nicht als Gast auf PMX1 oder PMX2 laufen.',
      en: 'A small machine is enough, because it stores no guest data. However, it must not run as a guest on PMX1 or PMX2.',
    },
    checks: [
      {
        id: 'qnetd',
        isMet: (world) => isRunning(world, 'zeuge', 'corosync-qnetd'),
        reason: {
          de: 'Auf zeuge läuft der Dienst corosync-qnetd nicht.',
          en: 'The service corosync-qnetd is not running on zeuge.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 120_000,
  },
  {
    id: 'packages',
    title: { de: 'QDevice-Paket installieren', en: 'Install the QDevice package' },
    commands: [
      { on: 'PMX1', line: 'apt install corosync-qdevice', answers: [{ to: '[Y/n]', line: 'y' }] },
      { on: 'PMX2', line: 'apt install corosync-qdevice', answers: [{ to: '[Y/n]', line: 'y' }] },
    ],
    verify: [{ on: 'PMX2', line: 'dpkg -l corosync-qdevice | tail -n 1' }],
    highlight: [/^ii +corosync-qdevice/],
    caption: {
      de: 'Beide Nodes brauchen corosync-qdevice, um die dritte Stimme anzufragen.',
      en: 'Both nodes need corosync-qdevice to request the third vote.',
    },
    result: {
      de: 'Das Paket ist auf beiden Nodes installiert. Der Dienst startet erst mit der Einrichtung.',
      en: 'The package is installed on both nodes. The service will start once it is configured.',
    },
    say: {
      de: 'Fehlt das Paket auf einem Node, bricht die Einrichtung im nächsten Schritt ab.',
      en: 'If the package is missing on either node, the setup in the next step fails.',
    },
    checks: [
      {
        id: 'installed',
        isMet: (world) => ['PMX1', 'PMX2'].every((host) => hasPackage(world, host, 'corosync-qdevice')),
        reason: {
          de: 'Das Paket corosync-qdevice fehlt auf mindestens einem Node.',
          en: 'The package corosync-qdevice is missing on at least one node.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 120_000,
  },
  {
    id: 'qdevice',
    title: { de: 'QDevice einrichten', en: 'Set up the QDevice' },
    commands: [
      {
        on: 'PMX1',
        line: 'pvecm qdevice setup 192.0.2.20',
        answers: [
          { to: 'yes/no', line: 'yes' },
          { to: 'password', line: ROOT_PASSWORD },
        ],
      },
    ],
    verify: [{ on: 'PMX1', line: SHOW_VOTES }],
    highlight: [/^Total votes: +3/, /^Quorum: +2/],
    caption: {
      de: 'Wir verbinden den Cluster mit dem QDevice und zählen die Stimmen erneut.',
      en: 'We connect the cluster to the QDevice and count the votes again.',
    },
    result: {
      de: 'Es gibt drei Stimmen, und zwei genügen. Einer der drei Rechner darf jetzt ausfallen.',
      en: 'There are three votes, and two are enough. Any one of the three machines may now fail.',
    },
    say: {
      de: 'Der Befehl verteilt die Zertifikate und startet den Dienst auf beiden Nodes. Fällt ab jetzt ein Node aus, behält der andere das Quorum.',
      en: 'The command distributes the certificates and starts the service on both nodes. From now on, if one node fails, the other keeps quorum.',
    },
    checks: [
      {
        id: 'three-votes',
        isMet: (world) => {
          const counted = votes(world, 'PMX1');
          return counted?.expected === 3 && counted.total === 3 && counted.quorum === 2;
        },
        reason: {
          de: 'PMX1 zählt nicht drei Stimmen mit Quorum 2.',
          en: 'PMX1 does not count three votes with a quorum of 2.',
        },
      },
      {
        id: 'device-vote',
        isMet: (world) => hasDeviceVote(world, 'PMX1') && hasDeviceVote(world, 'PMX2'),
        reason: {
          de: 'Das QDevice gibt nicht auf beiden Nodes seine Stimme.',
          en: 'The QDevice is not voting for both nodes.',
        },
      },
      {
        id: 'quorate',
        isMet: (world) => isQuorate(world, 'PMX1') && isQuorate(world, 'PMX2'),
        reason: { de: 'Mindestens ein Node hat kein Quorum.', en: 'At least one node has no quorum.' },
      },
    ],
    isMilestone: true,
    timeoutMs: 120_000,
  },
];
