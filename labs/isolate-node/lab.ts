/** LAB-10: a node that nobody hears resets itself, and only then its VM starts elsewhere. */
import {
  answersOn,
  isCutOff,
  isLrmActive,
  isOff,
  isQuorate,
  isStartedByHa,
  prefersNode,
  runsOn,
  votes,
} from '../../src/course/exercise/facts/cluster.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import type { ShellWorld } from '../../src/shell/types.ts';
import { found, goal, STEP } from '../lab-steps.ts';
import { whatAllowedRecovery, whatStoppedTheVm } from './questions.ts';

const SID = 'vm:100';

function isRecovered(world: Readonly<ShellWorld>): boolean {
  return isStartedByHa(world, 'PMX2', 'PMX2', SID) && answersOn(world, 'PMX2', '100');
}

const isHome = {
  id: 'home',
  isMet: (world) =>
    isStartedByHa(world, 'PMX1', 'PMX1', SID) &&
    answersOn(world, 'PMX1', '100') &&
    votes(world, 'PMX1')?.total === 3,
  ...goal({
    de: 'PMX1 ist im Cluster und VM 100 läuft wieder dort',
    en: 'PMX1 has rejoined and runs VM 100 again',
  }),
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'LAB-10',
  title: { de: 'HA einschalten und Node isolieren', en: 'Enable HA and isolate a node' },
  goal: {
    de: 'Sie trennen einen laufenden Node vom Netz. Seine VM muss woanders starten, darf aber nie doppelt laufen.',
    en: 'Disconnect a running node from the network. Its VM must restart elsewhere, but never run twice.',
  },
  scenario: 'pair-qdevice',
  needsNewest: true,
  before: [
    {
      ...found(
        'PMX1',
        {
          de: 'Ein Cluster mit QDevice. Auf PMX1 läuft VM 100 ohne Disk.',
          en: 'A cluster with a QDevice. VM 100, which has no disk, runs on PMX1.',
        },
        'qm create 100 --name test; qm start 100',
      ),
      checks: [
        {
          id: 'booted',
          isMet: (world) => answersOn(world, 'PMX1', '100'),
          reason: { de: 'VM 100 bootet noch.', en: 'VM 100 is still booting.' },
        },
      ],
    },
  ],
  steps: [
    {
      ...STEP,
      waitMs: 60_000,
      id: 'arm',
      title: { de: 'HA einschalten', en: 'Enable HA' },
      caption: {
        de: 'Nehmen Sie `vm:100` mit `ha-manager add` in HA auf. Eine Node-Affinity-Regel bevorzugt den Node mit der höheren Priorität. Legen Sie diese an: `ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1`',
        en: 'Add `vm:100` to HA with `ha-manager add`. A node affinity rule prefers the node with the higher priority. Create this one: `ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1`',
      },
      say: {
        de: 'HA verwaltet jetzt VM 100. `ha-manager status` zeigt, welcher Node Master ist.',
        en: 'HA now manages VM 100. Run `ha-manager status` to see which node is the master.',
      },
      commands: [
        { on: 'PMX1', line: 'ha-manager add vm:100 --state started' },
        {
          on: 'PMX1',
          line: 'ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1',
        },
        { on: 'PMX1', line: 'sleep 20; ha-manager status' },
      ],
      checks: [
        {
          id: 'started',
          isMet: (world) => isStartedByHa(world, 'PMX1', 'PMX1', SID) && isLrmActive(world, 'PMX1'),
          ...goal({
            de: 'HA ist auf PMX1 aktiv und verwaltet VM 100',
            en: 'HA is active on PMX1 and manages VM 100',
          }),
        },
        {
          id: 'preferred',
          isMet: (world) => prefersNode(world, 'PMX1', SID, 'PMX1'),
          ...goal({
            de: 'Eine Regel bevorzugt PMX1 und erlaubt PMX2',
            en: 'A rule prefers PMX1 and allows PMX2',
          }),
        },
      ],
      hints: [
        {
          de: 'Legen Sie erst die Ressource an, dann die Regel. Deren Name ist frei wählbar.',
          en: 'Add the resource first, then the rule. The rule can have any name.',
        },
        {
          de: '`ha-manager add vm:100 --state started`, dann `ha-manager rules add node-affinity NAME --resources vm:100 --nodes PMX1:2,PMX2:1`',
          en: '`ha-manager add vm:100 --state started`, then `ha-manager rules add node-affinity NAME --resources vm:100 --nodes PMX1:2,PMX2:1`',
        },
      ],
    },
    {
      ...STEP,
      id: 'isolate',
      conceal: 'while-asking',
      title: { de: 'PMX1 isolieren', en: 'Isolate PMX1' },
      caption: {
        de: 'Trennen Sie PMX1 von allen Netzen. Lassen Sie dann die Zeit laufen und beobachten Sie den Node und sein Terminal.',
        en: 'Disconnect PMX1 from all networks. Then let time run and watch the node and its terminal.',
      },
      clock: 'manual',
      questions: [whatStoppedTheVm],
      say: {
        de: 'Ohne Quorum setzt der Local Resource Manager (LRM) den Watchdog nicht mehr zurück. 70 s nach dem letzten Zurücksetzen startet der Watchdog den Node neu.',
        en: 'Without quorum, the local resource manager (LRM) stops updating the watchdog. It resets the node 70 s after the last update.',
      },
      faults: [{ kind: 'partition', groups: [['PMX1'], ['PMX2', 'zeuge']] }],
      commands: [],
      buttons: [
        {
          label: { de: 'PMX1 vom Netz trennen', en: 'Disconnect PMX1' },
          fault: { kind: 'partition', groups: [['PMX1'], ['PMX2', 'zeuge']] },
        },
      ],
      checks: [
        {
          id: 'cut-off',
          isMet: (world) => isCutOff(world, 'PMX1'),
          ...goal({ de: 'PMX1 ist von allen Netzen getrennt', en: 'PMX1 is disconnected from all networks' }),
          advice: {
            when: (world) => isOff(world, 'PMX1'),
            text: {
              de: 'PMX1 ist ausgeschaltet statt isoliert. Setzen Sie den Schritt zurück.',
              en: 'PMX1 is powered off, not isolated. Reset the step.',
            },
          },
        },
        {
          id: 'ended',
          isMet: (world) => !runsOn(world, 'PMX1', '100'),
          ...goal({ de: 'VM 100 läuft nicht mehr auf PMX1', en: 'VM 100 is no longer running on PMX1' }),
        },
      ],
      hints: [
        {
          de: 'Es dauert 60 bis 70 s Cluster-Zeit. Sie müssen nichts eingeben.',
          en: 'It takes 60 to 70 s of cluster time. You do not need to type anything.',
        },
        {
          de: 'Wählen Sie „PMX1 vom Netz trennen“, dann „Zeit laufen lassen“. Danach zeigt `explain` auf PMX2, was passiert ist.',
          en: 'Select “Disconnect PMX1”, then “Let time run”. Afterwards, `explain` on PMX2 shows what happened.',
        },
      ],
    },
    {
      ...STEP,
      timeoutMs: 600_000,
      id: 'recover',
      conceal: 'while-asking',
      title: { de: 'Den Failover verfolgen', en: 'Follow the failover' },
      caption: {
        de: 'Öffnen Sie auf PMX2 mit `journalctl -fu pve-ha-crm` das Log des Cluster Resource Managers (CRM). Lassen Sie die Zeit laufen, bis VM 100 dort antwortet. Strg-C beendet die Anzeige.',
        en: 'On PMX2, follow the cluster resource manager (CRM) log with `journalctl -fu pve-ha-crm`. Let time run until VM 100 responds there. Press Ctrl-C to stop following.',
      },
      clock: 'manual',
      questions: [whatAllowedRecovery],
      say: {
        de: 'Erst der abgelaufene Lock beweist, dass PMX1 nichts mehr schreibt. Der Failover dauert 120 bis 150 s; war PMX1 auch Master, etwa eine Minute länger.',
        en: 'Only the expired lock proves that PMX1 has stopped writing. Failover takes 120 to 150 s, or about a minute longer if PMX1 was also the master.',
      },
      commands: [{ on: 'PMX2', line: 'journalctl -fu pve-ha-crm', until: isRecovered }],
      checks: [
        {
          id: 'recovered',
          isMet: isRecovered,
          ...goal({ de: 'VM 100 antwortet auf PMX2', en: 'VM 100 responds on PMX2' }),
        },
      ],
      hints: [
        {
          de: 'Achten Sie auf die Zeilen direkt vor „recover service“.',
          en: 'Look at the lines just before “recover service”.',
        },
        {
          de: 'Auf PMX2: `journalctl -fu pve-ha-crm`. Ohne `f` sehen Sie das ganze bisherige Log.',
          en: 'On PMX2: `journalctl -fu pve-ha-crm`. Leave out the `f` to see the whole log so far.',
        },
      ],
    },
    {
      ...STEP,
      timeoutMs: 600_000,
      id: 'heal',
      title: { de: 'PMX1 wieder verbinden', en: 'Reconnect PMX1' },
      caption: {
        de: 'Verbinden Sie PMX1 wieder mit den Netzen und warten Sie, bis HA die VM zurückmigriert hat.',
        en: 'Reconnect PMX1 to the networks and wait until HA has migrated the VM back.',
      },
      say: {
        de: 'HA hat die VM live zurückmigriert, weil Ihre Regel PMX1 bevorzugt. Mit `--failback 0` an der Ressource verhindern Sie das.',
        en: 'HA live-migrated the VM back because your rule prefers PMX1. Set `--failback 0` on the resource to prevent this.',
      },
      faults: [{ kind: 'heal' }],
      commands: [],
      buttons: [{ label: { de: 'Netze verbinden', en: 'Reconnect PMX1' }, fault: { kind: 'heal' } }],
      checks: [isHome],
      hints: [
        {
          de: 'Wählen Sie „Netze verbinden“. `ha-manager status` zeigt, wo die VM läuft.',
          en: 'Select “Reconnect PMX1”. `ha-manager status` shows where the VM is running.',
        },
      ],
    },
  ],
  wrongTurn: {
    at: 'isolate',
    step: {
      ...STEP,
      id: 'no-witness',
      title: { de: 'Das QDevice war aus', en: 'The QDevice was off' },
      caption: {
        de: 'Das QDevice wurde beim Umräumen ausgeschaltet, und niemand hat es gemerkt. Dann fällt das Netz zwischen den Nodes aus.',
        en: 'The QDevice was unplugged during an office move, and nobody noticed. Then the network between the nodes fails.',
      },
      say: {
        de: 'Jede Seite hat nur eine von drei Stimmen. PMX1 startet neu, PMX2 darf nicht übernehmen, und die VM bleibt aus.',
        en: 'Each side has only one of three votes. PMX1 resets, PMX2 cannot take over, and the VM stays down.',
      },
      faults: [
        { kind: 'power-off', host: 'zeuge' },
        { kind: 'partition', groups: [['PMX1'], ['PMX2']] },
      ],
      commands: [],
      checks: [
        {
          id: 'nowhere',
          isMet: (world) =>
            ['PMX1', 'PMX2'].every((host) => !runsOn(world, host, '100') && !isQuorate(world, host)),
          reason: {
            de: 'VM 100 läuft noch, oder eine Seite hat die Mehrheit.',
            en: 'VM 100 is still running, or one side has the majority.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      timeoutMs: 900_000,
      id: 'witness',
      title: { de: 'Netz und QDevice wiederherstellen', en: 'Restore the network and QDevice' },
      caption: {
        de: 'Verbinden Sie die Nodes wieder und schalten Sie das QDevice ein. HA startet die VM von selbst.',
        en: 'Reconnect the nodes and power on the QDevice. HA starts the VM automatically.',
      },
      say: {
        de: 'Der Ausfall des QDevice fällt im Betrieb nicht auf. Nehmen Sie es in Ihr Monitoring auf.',
        en: 'A failed QDevice goes unnoticed in normal operation. Add it to your monitoring.',
      },
      faults: [{ kind: 'heal' }, { kind: 'power-on', host: 'zeuge' }],
      commands: [],
      checks: [isHome],
    },
  },
  onHardware: {
    de: 'Ziehen Sie alle Netzkabel eines Nodes, nicht nur eines: Mit zwei Corosync-Links merkt der Cluster den Ausfall eines einzelnen kaum. Üben Sie das, bevor wichtige VMs darauf laufen.',
    en: 'Pull all network cables of a node, not just one: with two Corosync links the cluster hardly notices the loss of one. Practise it before important VMs run there.',
  },
};
