/** LAB-08: a third vote from outside the cluster, and what happens without it. */

import type { TypedCommand } from '../../src/course/demo/screenplay.ts';
import {
  hasDeviceVote,
  hasPackage,
  isQuorate,
  isRunning,
  isUp,
  votes,
} from '../../src/course/exercise/facts/cluster.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { goal, STEP } from '../lab-steps.ts';
import { buildCluster } from '../live-demo/build-cluster.ts';
import { ROOT_PASSWORD } from '../live-demo/lab-sheet.ts';
import { yesOrNo } from '../observations.ts';

const NODES = ['PMX1', 'PMX2'] as const;

function install(on: string, name: string): TypedCommand {
  return { on, line: `apt install ${name}`, answers: [{ to: '[Y/n]', line: 'y' }] };
}

const setUp: TypedCommand = {
  on: 'PMX1',
  line: 'pvecm qdevice setup 192.0.2.20',
  answers: [
    { to: 'yes/no', line: 'yes' },
    { to: 'password', line: ROOT_PASSWORD },
  ],
};

const threeVotes = {
  id: 'votes',
  isMet: (world) => votes(world, 'PMX1')?.total === 3 && NODES.every((host) => hasDeviceVote(world, host)),
  ...goal({ de: 'Der Cluster zählt drei Stimmen', en: 'The cluster counts three votes' }),
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'LAB-08',
  title: { de: 'QDevice anbinden und prüfen', en: 'Attach and test the QDevice' },
  goal: {
    de: 'Sie geben einem Cluster aus zwei Nodes eine dritte Stimme und testen, was bei deren Ausfall passiert.',
    en: 'Give a two-node cluster a third vote, then test what happens when that vote is lost.',
  },
  scenario: 'empty-pair',
  before: buildCluster,
  steps: [
    {
      ...STEP,
      id: 'witness',
      title: { de: 'Den QDevice-Host vorbereiten', en: 'Prepare the QDevice host' },
      caption: {
        de: 'Wechseln Sie ins Terminal des Hosts „zeuge“ und installieren Sie das Paket `corosync-qnetd`. Dieser Dienst vergibt die dritte Stimme.',
        en: 'Open the terminal of the host “zeuge” (German for witness) and install the package `corosync-qnetd`. This service provides the third vote.',
      },
      say: {
        de: 'Eine kleine Debian-Maschine genügt. Sie speichert keine Daten und darf weit weg stehen.',
        en: 'A small Debian machine will do. It stores no data and may be far away.',
      },
      commands: [install('zeuge', 'corosync-qnetd')],
      checks: [
        {
          id: 'qnetd',
          isMet: (world) => isRunning(world, 'zeuge', 'corosync-qnetd'),
          ...goal({ de: '`corosync-qnetd` läuft auf zeuge', en: '`corosync-qnetd` is running on zeuge' }),
        },
      ],
      hints: [{ de: 'Auf zeuge: `apt install PAKET`', en: 'On zeuge: `apt install PACKAGE`' }],
    },
    {
      ...STEP,
      id: 'vote',
      title: { de: 'Das QDevice einrichten', en: 'Set up the QDevice' },
      caption: {
        de: 'Installieren Sie `corosync-qdevice` auf beiden Nodes. Richten Sie dann mit `pvecm` den Host zeuge (192.0.2.20) als QDevice ein. Sein root-Passwort ist „proxmox“.',
        en: 'Install `corosync-qdevice` on both nodes. Then use `pvecm` to set up the host zeuge (192.0.2.20) as the QDevice. Its root password is “proxmox”.',
      },
      say: {
        de: 'Der Cluster erwartet jetzt drei Stimmen statt zwei.',
        en: 'The cluster now expects three votes instead of two.',
      },
      commands: [...NODES.map((on) => install(on, 'corosync-qdevice')), setUp],
      checks: [
        {
          id: 'packages',
          isMet: (world) => NODES.every((host) => hasPackage(world, host, 'corosync-qdevice')),
          ...goal({
            de: '`corosync-qdevice` ist auf beiden Nodes installiert',
            en: '`corosync-qdevice` is installed on both nodes',
          }),
        },
        threeVotes,
      ],
      hints: [
        {
          de: 'Das Einrichten erledigt ein einziger Befehl auf einem der Nodes.',
          en: 'A single command on one of the nodes does the setup.',
        },
        {
          de: 'Auf beiden Nodes: `apt install corosync-qdevice`. Dann auf PMX1: `pvecm qdevice setup ADRESSE`',
          en: 'On both nodes: `apt install corosync-qdevice`. Then on PMX1: `pvecm qdevice setup ADDRESS`',
        },
      ],
    },
    {
      ...STEP,
      id: 'without',
      conceal: true,
      title: { de: 'Das QDevice anhalten', en: 'Stop the QDevice' },
      caption: {
        de: 'Stoppen Sie `corosync-qnetd` auf zeuge. Prüfen Sie dann auf PMX1 mit `pvecm status` das Quorum.',
        en: 'Stop `corosync-qnetd` on zeuge. Then check the quorum on PMX1 with `pvecm status`.',
      },
      questions: [
        yesOrNo(
          'quorate',
          { de: 'Hat der Cluster noch Quorum?', en: 'Does the cluster still have quorum?' },
          (world) => isQuorate(world, 'PMX1'),
          {
            de: 'Prüfen Sie, ob `pvecm status` bei „Quorate“ Yes oder No zeigt.',
            en: 'Check whether `pvecm status` shows Yes or No for “Quorate”.',
          },
        ),
      ],
      say: {
        de: 'Zwei von drei Stimmen genügen. `pvecm status` zeigt jetzt A,NV statt A,V. Fiele zusätzlich ein Node aus, wäre das Quorum verloren.',
        en: 'Two of three votes are enough. `pvecm status` now shows A,NV instead of A,V. If a node failed as well, quorum would be lost.',
      },
      commands: [
        { on: 'zeuge', line: 'systemctl stop corosync-qnetd' },
        { on: 'PMX1', line: 'pvecm status' },
      ],
      checks: [
        {
          id: 'two',
          isMet: (world) => {
            const { expected, total } = votes(world, 'PMX1') ?? {};
            return expected === 3 && total === 2 && isQuorate(world, 'PMX1');
          },
          ...goal({
            de: 'PMX1 hat den Ausfall des QDevice erkannt',
            en: 'PMX1 has detected the loss of the QDevice',
          }),
        },
        {
          id: 'service',
          isMet: (world) => isUp(world, 'zeuge') && !isRunning(world, 'zeuge', 'corosync-qnetd'),
          ...goal({ de: '`corosync-qnetd` ist gestoppt', en: '`corosync-qnetd` is stopped' }),
          advice: {
            when: (world) => !isUp(world, 'zeuge'),
            text: {
              de: 'Der ganze Host ist aus. Setzen Sie den Schritt zurück und stoppen Sie nur den Dienst.',
              en: 'The whole host is off. Reset the step and stop only the service.',
            },
          },
        },
      ],
      hints: [
        {
          de: 'Auf zeuge: `systemctl stop DIENST`. Dann auf PMX1: `pvecm status`',
          en: 'On zeuge: `systemctl stop SERVICE`. Then on PMX1: `pvecm status`',
        },
      ],
    },
    {
      ...STEP,
      id: 'again',
      title: { de: 'Das QDevice wieder starten', en: 'Restart the QDevice' },
      caption: {
        de: 'Starten Sie `corosync-qnetd` auf zeuge wieder.',
        en: 'Start `corosync-qnetd` on zeuge again.',
      },
      say: { de: 'Die Nodes verbinden sich automatisch neu.', en: 'The nodes reconnect automatically.' },
      commands: [{ on: 'zeuge', line: 'systemctl start corosync-qnetd' }],
      checks: [threeVotes],
      hints: [{ de: '`systemctl start DIENST`', en: '`systemctl start SERVICE`' }],
    },
  ],
  wrongTurn: {
    at: 'vote',
    step: {
      ...STEP,
      id: 'too-early',
      title: { de: 'Einrichten ohne Paket', en: 'Setup without the package' },
      caption: {
        de: 'Jemand richtet das QDevice ein, bevor das Paket auf den Nodes installiert ist.',
        en: 'Someone sets up the QDevice before installing the package on the nodes.',
      },
      say: {
        de: 'Der Befehl bricht ab: Auf den Nodes fehlt der Dienst, der das QDevice abfragt. Es bleibt bei zwei Stimmen.',
        en: 'The command fails because the nodes lack the service that contacts the QDevice. There are still two votes.',
      },
      commands: [setUp],
      checks: [
        {
          id: 'two',
          isMet: (world) => votes(world, 'PMX1')?.total === 2,
          reason: { de: 'PMX1 zählt drei Stimmen.', en: 'PMX1 counts three votes.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'packages-first',
      title: { de: 'Erst die Pakete', en: 'Install the packages first' },
      caption: {
        de: '`corosync-qdevice` auf beiden Nodes installieren, dann noch einmal einrichten.',
        en: 'Install `corosync-qdevice` on both nodes, then set it up again.',
      },
      say: {
        de: 'Der abgebrochene Versuch hat keinen Schaden angerichtet.',
        en: 'The failed attempt did no harm.',
      },
      commands: [...NODES.map((on) => install(on, 'corosync-qdevice')), setUp],
      checks: [threeVotes],
    },
  },
  onHardware: {
    de: 'Das QDevice gehört auf eine Maschine außerhalb des Clusters, nie in eine VM darauf. Öffnen Sie TCP-Port 5403. Bevor ein dritter Node beitritt: `pvecm qdevice remove`.',
    en: 'The QDevice belongs on a machine outside the cluster, never in a VM on it. Open TCP port 5403. Before a third node joins: `pvecm qdevice remove`.',
  },
};
