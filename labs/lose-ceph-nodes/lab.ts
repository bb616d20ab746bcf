/** LAB-12: three nodes with Ceph lose one node, then a second, and come back. */
import {
  agreeingMonitors,
  cephIo,
  copiesOfWrites,
  isCephHealthy,
  runningOsds,
} from '../../src/course/exercise/facts/ceph.ts';
import { answersOn, isLrmActive, isOff, isQuorate } from '../../src/course/exercise/facts/cluster.ts';
import type { Lab, LabFault } from '../../src/course/lab/lab.ts';
import type { ShellWorld } from '../../src/shell/types.ts';
import { found, goal, STEP } from '../lab-steps.ts';
import { reading, yesOrNo } from '../observations.ts';
import { restart } from './restart.ts';

const POOL = 'vm_nvme';
/** PMX1 never has an HA resource: without a majority it does not reset itself, and can be asked. */
const RULE = 'ha-manager rules add node-affinity web --resources vm:100 --nodes PMX2:2,PMX3:1';

function power(kind: 'power-off' | 'power-on', host: string): LabFault {
  const isOn = kind === 'power-on';
  return {
    label: {
      de: isOn ? `${host} einschalten` : `${host} vom Strom trennen`,
      en: isOn ? `Power on ${host}` : `Cut power to ${host}`,
    },
    fault: { kind, host },
  };
}

const isDegraded = (world: Readonly<ShellWorld>) =>
  cephIo(world, 'PMX1') === 'flows' && copiesOfWrites(world, 'PMX1', POOL) === 2;

const isBlocked = (world: Readonly<ShellWorld>) =>
  cephIo(world, 'PMX1') === 'blocked' && !isQuorate(world, 'PMX1');

export const lab: Lab = {
  id: 'LAB-12',
  title: { de: 'Ceph-Ausfalltest', en: 'Ceph failure test' },
  goal: {
    de: 'Sie schalten erst einen, dann zwei von drei Ceph-Nodes aus und beobachten Storage, Gäste und Wiederherstellung.',
    en: 'Power off one, then two of three Ceph nodes, and watch the storage, the guests and the recovery.',
  },
  scenario: 'trio-ceph',
  before: [
    {
      ...found(
        'PMX1',
        {
          de: 'VM 100 ist eine HA-Ressource und läuft auf PMX2, sonst auf PMX3.',
          en: 'VM 100 is an HA resource that prefers PMX2, then PMX3.',
        },
        'qm migrate 100 PMX2 --online',
        `ha-manager add vm:100 --state started; ${RULE}`,
        'clear',
      ),
      checks: [
        {
          id: 'there',
          isMet: (world) => answersOn(world, 'PMX2', '100') && isLrmActive(world, 'PMX2'),
          reason: {
            de: 'VM 100 läuft noch nicht unter HA auf PMX2.',
            en: 'VM 100 is not running under HA on PMX2 yet.',
          },
        },
      ],
    },
  ],
  steps: [
    {
      ...STEP,
      id: 'one',
      conceal: 'while-asking',
      title: { de: 'Den ersten Node ausschalten', en: 'Fail the first node' },
      caption: {
        de: 'VM 100 läuft auf PMX2 und nutzt Ceph. Trennen Sie PMX2 vom Strom. Lassen Sie dann die Zeit laufen und prüfen Sie `ceph -s` auf PMX1.',
        en: 'VM 100 runs on PMX2 and uses Ceph. Cut the power to PMX2. Then let time run and check `ceph -s` on PMX1.',
      },
      clock: 'manual',
      questions: [
        reading(
          'osds',
          {
            de: 'Wie viele OSDs meldet `ceph -s` als „up“?',
            en: 'How many OSDs does `ceph -s` report as “up”?',
          },
          (world) => ({ value: runningOsds(world, 'PMX1'), tolerance: 0 }),
          { de: 'Die Zahl steht in der Zeile „osd:“.', en: 'The number is in the “osd:” line.' },
        ),
      ],
      say: {
        de: 'Schreibzugriffe hingen etwa eine halbe Minute, bis die Monitore osd.1 als down markiert haben. Jetzt arbeitet Ceph mit zwei Kopien und meldet HEALTH_WARN.',
        en: 'Writes stalled for about half a minute, until the monitors marked osd.1 down. Ceph now runs with two copies and reports HEALTH_WARN.',
      },
      faults: [{ kind: 'power-off', host: 'PMX2' }],
      commands: [
        { on: 'PMX1', line: 'watch ceph -s', until: isDegraded },
        { on: 'PMX1', line: 'ceph osd tree' },
      ],
      buttons: [power('power-off', 'PMX2')],
      checks: [
        {
          id: 'off',
          isMet: (world) => isOff(world, 'PMX2'),
          ...goal({ de: 'PMX2 ist ausgeschaltet', en: 'PMX2 is powered off' }),
        },
        {
          id: 'degraded',
          isMet: isDegraded,
          ...goal({ de: 'Ceph schreibt ohne PMX2 weiter', en: 'Ceph has resumed writes without PMX2' }),
        },
      ],
      hints: [
        {
          de: 'Ceph erkennt den Ausfall nach etwa einer halben Minute.',
          en: 'Ceph takes about half a minute to detect the failure.',
        },
        {
          de: '`watch ceph -s` zeigt, wie sich der Zustand ändert. Strg-C beendet es.',
          en: '`watch ceph -s` shows how the state changes. Ctrl-C ends it.',
        },
      ],
    },
    restart,
    {
      ...STEP,
      id: 'two',
      title: { de: 'Den zweiten Node ausschalten', en: 'Fail the second node' },
      caption: {
        de: 'Trennen Sie auch PMX3 vom Strom. Führen Sie dann auf PMX1 `pvecm status` und `ceph -s` aus. Strg-C bricht einen Befehl ab.',
        en: 'Cut the power to PMX3 too. Then run `pvecm status` and `ceph -s` on PMX1. Ctrl-C cancels a command.',
      },
      questions: [
        yesOrNo(
          'status',
          { de: 'Zeigt `ceph -s` noch einen Status an?', en: 'Does `ceph -s` still print a status?' },
          (world) => agreeingMonitors(world, 'PMX1') > 0,
          {
            de: 'Prüfen Sie, ob `ceph -s` auf PMX1 antwortet. Der Befehl braucht eine Mehrheit der Monitore.',
            en: 'Check whether `ceph -s` responds on PMX1. It needs a majority of the monitors.',
          },
        ),
      ],
      say: {
        de: 'Ein Monitor von dreien hat kein Quorum, und eine Kopie genügt nicht. Ceph blockiert alle Zugriffe, verliert aber keine Daten. PMX1 startet nur deshalb nicht neu, weil er keinen HA-Gast hat.',
        en: 'One of three monitors has no quorum, and one copy is not enough. Ceph blocks all I/O but loses no data. PMX1 avoids self-fencing only because it has no HA guest.',
      },
      faults: [{ kind: 'power-off', host: 'PMX3' }],
      commands: [
        { on: 'PMX1', line: 'ceph -s', until: isBlocked },
        { on: 'PMX1', line: 'pvecm status' },
      ],
      buttons: [power('power-off', 'PMX3')],
      checks: [
        {
          id: 'blocked',
          isMet: isBlocked,
          ...goal({ de: 'PMX1 hat den zweiten Ausfall erkannt', en: 'PMX1 has detected the second failure' }),
        },
      ],
      hints: [
        {
          de: '`ceph -s` wartet bis zu fünf Minuten. Strg-C bricht ab.',
          en: '`ceph -s` waits for up to five minutes. Ctrl-C ends it.',
        },
      ],
    },
    {
      ...STEP,
      id: 'return',
      title: { de: 'Beide Nodes einschalten', en: 'Power on both nodes' },
      caption: {
        de: 'Schalten Sie PMX2 und PMX3 wieder ein, und warten Sie auf HEALTH_OK und auf VM 100.',
        en: 'Power on PMX2 and PMX3, and wait for Ceph and VM 100 to recover.',
      },
      say: {
        de: 'Niemand musste etwas reparieren. Die beiden haben nur nachgeholt, was während ihrer Abwesenheit geschrieben wurde.',
        en: 'No manual repair was needed. Both nodes caught up on the writes they had missed.',
      },
      faults: [
        { kind: 'power-on', host: 'PMX2' },
        { kind: 'power-on', host: 'PMX3' },
      ],
      commands: [
        { on: 'PMX1', line: 'watch ceph -s', until: (world) => isCephHealthy(world, 'PMX1') },
        { on: 'PMX1', line: 'ceph -s' },
      ],
      buttons: [power('power-on', 'PMX2'), power('power-on', 'PMX3')],
      checks: [
        {
          id: 'healthy',
          isMet: (world) => isCephHealthy(world, 'PMX1'),
          ...goal({ de: 'Ceph meldet HEALTH_OK', en: 'Ceph reports HEALTH_OK' }),
        },
        {
          id: 'answers',
          isMet: (world) => ['PMX2', 'PMX3'].some((host) => answersOn(world, host, '100')),
          ...goal({ de: 'VM 100 antwortet', en: 'VM 100 responds' }),
        },
      ],
      hints: [
        {
          de: 'Wählen Sie „PMX2 einschalten“ und „PMX3 einschalten“.',
          en: 'Select “Power on PMX2” and “Power on PMX3”.',
        },
        {
          de: 'Verfolgen Sie den Fortschritt auf PMX1 mit `watch ceph -s`. Strg-C beendet die Anzeige.',
          en: 'Follow the recovery on PMX1 with `watch ceph -s`. Press Ctrl-C to stop.',
        },
      ],
    },
  ],
  wrongTurn: {
    at: 'two',
    step: {
      ...STEP,
      id: 'one-copy',
      title: { de: 'min_size auf 1', en: 'min_size set to 1' },
      caption: {
        de: 'PMX2 ist aus. Damit nichts mehr stehen kann, setzt jemand min_size auf 1. Dann fällt die NVMe von PMX3 aus.',
        en: 'PMX2 is off. To keep I/O from blocking, someone sets min_size to 1. Then the NVMe disk in PMX3 fails.',
      },
      say: {
        de: 'Es wird weiter geschrieben und bestätigt, aber nur noch auf eine einzige Disk. Fällt auch die aus, sind bestätigte Daten weg.',
        en: 'Writes are still acknowledged, but stored on one disk only. If that disk fails too, the data is lost.',
      },
      faults: [{ kind: 'pull-disk', host: 'PMX3', disk: 'nvme0n1' }],
      commands: [{ on: 'PMX1', line: `ceph osd pool set ${POOL} min_size 1` }],
      checks: [
        {
          id: 'single',
          isMet: (world) => copiesOfWrites(world, 'PMX1', POOL) === 1,
          reason: {
            de: 'Es wird noch nicht auf eine einzige Disk geschrieben.',
            en: 'Writes do not go to a single disk yet.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'two-copies',
      title: { de: 'min_size zurücksetzen', en: 'Restore min_size' },
      caption: {
        de: 'Setzen Sie min_size wieder auf 2, und stecken Sie die NVMe von PMX3 wieder ein.',
        en: 'Set min_size back to 2, and reinsert the NVMe disk in PMX3.',
      },
      say: {
        de: 'Bis die Disk zurück ist, steht der Pool. Danach liegt jede Änderung wieder auf zwei Nodes.',
        en: 'The pool blocks I/O until the disk is back. After that, every write is stored on two nodes again.',
      },
      faults: [{ kind: 'plug-disk', host: 'PMX3', disk: 'nvme0n1' }],
      commands: [{ on: 'PMX1', line: `ceph osd pool set ${POOL} min_size 2` }],
      checks: [
        {
          id: 'double',
          isMet: isDegraded,
          reason: {
            de: 'Änderungen liegen noch nicht wieder auf zwei Nodes.',
            en: 'Writes are not yet stored on two nodes again.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Befehle und Timeouts sind dieselben. Mit echten Datenmengen dauert die Wiederherstellung Minuten bis Stunden; so lange fehlt die dritte Kopie. Setzen Sie vor geplanter Wartung `ceph osd set noout`.',
    en: 'The commands and timeouts are the same. With real data, recovery takes minutes or hours, and the third copy is missing until then. Run `ceph osd set noout` before planned maintenance.',
  },
};
