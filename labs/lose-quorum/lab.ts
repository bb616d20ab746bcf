/** LAB-02: a node without the majority, and what gives it back. */
import {
  answersOn,
  isOff,
  isQuorate,
  memberCount,
  runsOn,
  votes,
} from '../../src/course/exercise/facts/cluster.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { goal, STEP } from '../lab-steps.ts';
import { buildCluster } from '../live-demo/build-cluster.ts';
import { reading, yesOrNo } from '../observations.ts';
import { same } from '../options.ts';

const CONFIG = 'qemu-server/100.conf';

export const lab: Lab = {
  id: 'LAB-02',
  title: { de: 'Quorum verlieren und zurückgewinnen', en: 'Lose and regain quorum' },
  goal: {
    de: 'Sie schalten einen von zwei Nodes aus, sehen die Folgen und stellen das Quorum von Hand wieder her.',
    en: 'Power off one of two nodes, see the effect, and restore quorum manually.',
  },
  scenario: 'empty-pair',
  before: [
    ...buildCluster,
    {
      ...STEP,
      id: 'vm',
      title: { de: 'VM 100', en: 'VM 100' },
      caption: { de: 'Eine VM auf PMX1, die nicht läuft.', en: 'A stopped VM on PMX1.' },
      say: { de: 'Sie hat keine Disk.', en: 'It has no disk.' },
      commands: [{ on: 'PMX1', line: 'qm create 100 --name test' }],
      checks: [],
    },
  ],
  steps: [
    {
      ...STEP,
      waitMs: 60_000,
      id: 'lose',
      conceal: 'while-asking',
      title: { de: 'Einen Node ausschalten', en: 'Power off a node' },
      caption: {
        de: 'Schalten Sie PMX2 aus. Prüfen Sie dann auf PMX1 `pvecm status` und versuchen Sie `qm start 100`.',
        en: 'Power off PMX2. Then check `pvecm status` on PMX1 and try `qm start 100`.',
      },
      questions: [
        yesOrNo(
          'starts',
          { de: 'Lässt sich VM 100 jetzt auf PMX1 starten?', en: 'Can VM 100 be started on PMX1 now?' },
          (world) => isQuorate(world, 'PMX1'),
          {
            de: 'Prüfen Sie, ob `qm start 100` einen Fehler meldet.',
            en: 'Check whether `qm start 100` reports an error.',
          },
        ),
      ],
      say: {
        de: 'Eine von zwei Stimmen ist keine Mehrheit. `/etc/pve` ist nur noch lesbar, und kein Gast startet. Laufende Gäste laufen weiter.',
        en: 'One of two votes is not a majority. `/etc/pve` is read-only and no guest can start. Running guests keep running.',
      },
      commands: [{ on: 'PMX2', line: 'poweroff' }],
      buttons: [
        {
          label: { de: 'PMX2 ausschalten', en: 'Power off PMX2' },
          fault: { kind: 'power-off', host: 'PMX2' },
        },
      ],
      checks: [
        {
          id: 'off',
          isMet: (world) => isOff(world, 'PMX2'),
          ...goal({ de: 'PMX2 ist ausgeschaltet', en: 'PMX2 is powered off' }),
        },
        {
          id: 'blocked',
          isMet: (world) => !isQuorate(world, 'PMX1'),
          ...goal({ de: 'PMX1 hat den Ausfall erkannt', en: 'PMX1 has detected the failure' }),
          advice: {
            when: (world) => votes(world, 'PMX1')?.expected === 1,
            text: {
              de: 'Sie haben die erwarteten Stimmen schon gesenkt. Machen Sie das rückgängig und beantworten Sie zuerst die Frage.',
              en: 'You have already lowered the expected votes. Undo that and answer the question first.',
            },
          },
        },
      ],
      hints: [
        {
          de: 'Die Zeile „Quorate“ in `pvecm status` zeigt, ob PMX1 Quorum hat.',
          en: 'The “Quorate” line of `pvecm status` shows whether PMX1 has quorum.',
        },
        {
          de: 'Auf PMX2: `poweroff`. Dann auf PMX1: `qm start 100`',
          en: 'On PMX2: `poweroff`. Then on PMX1: `qm start 100`',
        },
      ],
    },
    {
      ...STEP,
      id: 'expected',
      title: { de: 'Das Quorum erzwingen', en: 'Force quorum' },
      caption: {
        de: 'PMX2 ist nachweislich aus. Senken Sie auf PMX1 mit `pvecm` die erwarteten Stimmen auf 1.',
        en: 'You know that PMX2 is off. On PMX1, use `pvecm` to lower the expected votes to 1.',
      },
      say: {
        de: 'Sie haben den Quorum-Schutz außer Kraft gesetzt. Das ist nur sicher, weil PMX2 wirklich aus ist.',
        en: 'You have overridden the quorum safeguard. This is safe only because PMX2 really is off.',
      },
      commands: [{ on: 'PMX1', line: 'pvecm expected 1' }],
      checks: [
        {
          id: 'quorate',
          isMet: (world) => isQuorate(world, 'PMX1') && isOff(world, 'PMX2'),
          ...goal({ de: 'PMX1 hat ohne PMX2 Quorum', en: 'PMX1 has quorum without PMX2' }),
          advice: {
            when: (world) => !isOff(world, 'PMX2'),
            text: {
              de: 'PMX2 läuft wieder. Setzen Sie den Schritt zurück.',
              en: 'PMX2 is running again. Reset the step.',
            },
          },
        },
      ],
      hints: [{ de: '`pvecm expected ANZAHL`', en: '`pvecm expected NUMBER`' }],
    },
    {
      ...STEP,
      id: 'start',
      title: { de: 'Die VM starten', en: 'Start the VM' },
      caption: { de: 'Starten Sie VM 100 auf PMX1.', en: 'Start VM 100 on PMX1.' },
      say: {
        de: 'Mit Quorum funktioniert der Befehl, der eben noch abgelehnt wurde.',
        en: 'With quorum restored, the command that failed earlier succeeds.',
      },
      commands: [{ on: 'PMX1', line: 'qm start 100' }],
      checks: [
        {
          id: 'runs',
          isMet: (world) => runsOn(world, 'PMX1', '100'),
          ...goal({ de: 'VM 100 läuft auf PMX1', en: 'VM 100 is running on PMX1' }),
        },
      ],
      hints: [same('`qm start VMID`')],
    },
    {
      ...STEP,
      id: 'return',
      conceal: true,
      title: { de: 'PMX2 wieder einschalten', en: 'Bring PMX2 back' },
      caption: {
        de: 'Schalten Sie PMX2 ein. Prüfen Sie `pvecm status`, sobald er wieder im Cluster ist.',
        en: 'Power on PMX2. Once it has rejoined, check `pvecm status`.',
      },
      questions: [
        reading(
          'quorum',
          {
            de: 'Wie viele Stimmen sind jetzt für das Quorum nötig?',
            en: 'How many votes are needed for quorum now?',
          },
          (world) => ({ value: votes(world, 'PMX1')?.quorum ?? 0, tolerance: 0 }),
          { de: 'Die Zahl steht in der Zeile „Quorum“.', en: 'The number is in the “Quorum” line.' },
        ),
      ],
      say: {
        de: 'Ihr Eingriff galt nur, solange PMX2 fehlte.',
        en: 'Your override only lasted while PMX2 was missing.',
      },
      faults: [{ kind: 'power-on', host: 'PMX2' }],
      commands: [],
      buttons: [
        {
          label: { de: 'PMX2 einschalten', en: 'Power on PMX2' },
          fault: { kind: 'power-on', host: 'PMX2' },
        },
      ],
      checks: [
        {
          id: 'both',
          isMet: (world) => memberCount(world, 'PMX1') === 2 && votes(world, 'PMX1')?.quorum === 2,
          ...goal({ de: 'PMX2 ist wieder im Cluster', en: 'PMX2 has rejoined the cluster' }),
        },
      ],
      hints: [
        {
          de: 'Wählen Sie „PMX2 einschalten“. Lesen Sie danach in `pvecm status` die Zeile „Quorum“.',
          en: 'Select “Power on PMX2”. Then read the “Quorum” line of `pvecm status`.',
        },
      ],
    },
  ],
  wrongTurn: {
    at: 'lose',
    step: {
      ...STEP,
      id: 'twice',
      title: { de: 'Quorum bei Netzausfall erzwingen', en: 'Forcing quorum during a network split' },
      caption: {
        de: 'PMX2 scheint aus zu sein, aber nur das Netz ist ausgefallen. Jemand erzwingt auf beiden Seiten das Quorum.',
        en: 'PMX2 appears to be off, but only the network has failed. Someone forces quorum on both sides.',
      },
      say: {
        de: 'VM 100 läuft zweimal. Mit einer gemeinsamen Disk wären die Daten jetzt zerstört. Genau davor schützt das Quorum.',
        en: 'VM 100 is running twice. On a shared disk, this would corrupt its data. Quorum exists to prevent exactly this.',
      },
      faults: [{ kind: 'partition', groups: [['PMX1'], ['PMX2']] }],
      commands: [
        { on: 'PMX1', line: 'sleep 12; pvecm expected 1; qm start 100' },
        {
          on: 'PMX2',
          line: `pvecm expected 1; mv /etc/pve/nodes/PMX1/${CONFIG} /etc/pve/nodes/PMX2/${CONFIG}; qm start 100`,
        },
      ],
      checks: [
        {
          id: 'twice',
          isMet: (world) => answersOn(world, 'PMX1', '100') && answersOn(world, 'PMX2', '100'),
          reason: { de: 'VM 100 läuft nur einmal.', en: 'VM 100 runs only once.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'once',
      title: {
        de: 'Erst eine Kopie stoppen, dann das Netz reparieren',
        en: 'Stop one copy, then repair the network',
      },
      caption: {
        de: 'Beenden Sie die VM auf einer Seite, bevor die Nodes sich wiedersehen.',
        en: 'Stop the VM on one side before the nodes reconnect.',
      },
      say: {
        de: 'Was die beendete Kopie geschrieben hat, müssen Sie von Hand vergleichen. Das nimmt Ihnen niemand ab.',
        en: 'You have to reconcile the data of the two copies manually.',
      },
      commands: [{ on: 'PMX2', line: 'qm stop 100' }],
      checks: [
        {
          id: 'once',
          isMet: (world) => !runsOn(world, 'PMX2', '100') && answersOn(world, 'PMX1', '100'),
          reason: { de: 'VM 100 läuft noch auf beiden Nodes.', en: 'VM 100 still runs on both nodes.' },
        },
      ],
    },
  },
  onHardware: {
    de: 'Sehen Sie nach, ob der andere Node wirklich aus ist: an der Fernwartung (IPMI, iDRAC, iLO), am Netzteil, im Rack. Ein Ping beweist es nicht.',
    en: 'Verify that the other node is really off, through remote management (IPMI, iDRAC, iLO) or at the rack. A failed ping is no proof.',
  },
};
