/** L8.4: a cluster is quorate, and yet its storage is not well. */
import {
  cephIo,
  copiesOfWrites,
  isCephHealthy,
  neededCopies,
  wantedCopies,
} from '../../src/course/exercise/facts/ceph.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, STEP } from '../lab-steps.ts';

const NODES = ['PMX1', 'PMX2', 'PMX3'] as const;
const DISK = 'nvme0n1';
/** The pool whose setting somebody has changed. */
const RISKY = 'cephfs_data';

const isWhole = {
  id: 'whole',
  isMet: (world) => isCephHealthy(world, 'PMX1') && copiesOfWrites(world, 'PMX1', 'vm_nvme') === 3,
  ...goal({
    de: 'Ceph meldet HEALTH_OK und hält drei Kopien',
    en: 'Ceph reports HEALTH_OK and keeps three copies',
  }),
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'L8.4',
  title: { de: 'Ceph-Probleme trotz Quorum finden', en: 'Find Ceph problems in a quorate cluster' },
  goal: {
    de: 'Der Cluster hat Quorum, aber sein Storage hat zwei Probleme. Sie finden und beheben beide.',
    en: 'The cluster has quorum, but its storage has two problems. Find and fix both.',
  },
  scenario: 'trio-ceph',
  before: [
    {
      ...found(
        'PMX1',
        {
          de: 'Einem Node fehlt eine Disk, und ein Pool ist anders eingestellt als die übrigen.',
          en: 'One node lacks a disk, and one pool is set differently from the others.',
        },
        `ceph osd pool set ${RISKY} min_size 1; clear`,
      ),
      faults: [{ kind: 'pull-disk', host: 'PMX3', disk: DISK }],
      checks: [
        {
          id: 'noticed',
          isMet: (world) => cephIo(world, 'PMX1') === 'flows' && !isCephHealthy(world, 'PMX1'),
          reason: {
            de: 'Ceph hat das Fehlen der Disk noch nicht bemerkt.',
            en: 'Ceph has not noticed yet that the disk is missing.',
          },
        },
      ],
    },
  ],
  steps: [
    {
      ...STEP,
      id: 'disk',
      title: { de: 'Die fehlende Disk finden', en: 'Find the missing disk' },
      conceal: true,
      caption: {
        de: `\`pvecm status\` meldet auf PMX1 „Quorate: Yes“. Finden Sie mit \`ceph -s\` und \`ceph osd tree\` heraus, welcher Node seine Disk ${DISK} verloren hat, und stecken Sie sie wieder ein.`,
        en: `\`pvecm status\` says “Quorate: Yes” on PMX1. Find out with \`ceph -s\` and \`ceph osd tree\` which node has lost its disk ${DISK}, and plug it back in.`,
      },
      say: {
        de: 'Ceph lief ohne die Disk mit zwei Kopien weiter. `pvecm status` zeigt solche Probleme nicht an.',
        en: 'Without the disk, Ceph kept running on two copies. `pvecm status` does not show such problems.',
      },
      faults: [{ kind: 'plug-disk', host: 'PMX3', disk: DISK }],
      commands: [{ on: 'PMX1', line: 'watch ceph -s', until: (world) => isCephHealthy(world, 'PMX1') }],
      buttons: NODES.map((host) => ({
        label: { de: `Disk von ${host} einstecken`, en: `Plug in the disk of ${host}` },
        fault: { kind: 'plug-disk', host, disk: DISK },
      })),
      checks: [isWhole],
      hints: [
        {
          de: 'In `ceph osd tree` steht bei einem OSD „down“.',
          en: 'In `ceph osd tree`, one OSD says “down”.',
        },
        {
          de: '`ceph osd tree` nennt den Host über dem OSD. Stecken Sie dessen Disk ein und verfolgen Sie `watch ceph -s`; Strg-C beendet die Anzeige.',
          en: '`ceph osd tree` lists the host above the OSD. Plug in that host’s disk and follow `watch ceph -s`; press Ctrl-C to stop.',
        },
      ],
    },
    {
      ...STEP,
      id: 'pool',
      title: { de: 'Eine riskante Pool-Einstellung korrigieren', en: 'Fix an unsafe pool setting' },
      caption: {
        de: 'Vergleichen Sie die Pools mit `ceph osd pool ls detail`. `min_size` gibt an, wie viele Kopien zum Schreiben nötig sind. Gleichen Sie den abweichenden Pool mit `ceph osd pool set` an.',
        en: 'Compare the pools with `ceph osd pool ls detail`. `min_size` is the number of copies required for writes. Correct the pool that differs with `ceph osd pool set`.',
      },
      say: {
        de: '`min_size 1` macht nichts kaputt, solange alles läuft. Erst beim zweiten Ausfall entscheidet die Zahl, ob bestätigte Daten verloren gehen können.',
        en: '`min_size 1` is harmless while everything works. After a second failure, it puts acknowledged data at risk.',
      },
      commands: [
        { on: 'PMX1', line: 'ceph osd pool ls detail' },
        { on: 'PMX1', line: `ceph osd pool set ${RISKY} min_size 2` },
      ],
      checks: [
        {
          id: 'reserve',
          isMet: (world) =>
            neededCopies(world, 'PMX1', RISKY) === 2 && copiesOfWrites(world, 'PMX1', RISKY) === 3,
          ...goal({
            de: 'Alle Pools verlangen zwei von drei Kopien',
            en: 'All pools require two of three copies',
          }),
        },
      ],
      hints: [
        { de: 'Suchen Sie nach `min_size 1`.', en: 'Look for `min_size 1`.' },
        { de: '`ceph osd pool set POOL min_size 2`', en: '`ceph osd pool set POOL min_size 2`' },
      ],
    },
  ],
  wrongTurn: {
    at: 'disk',
    step: {
      ...STEP,
      id: 'fewer-copies',
      title: { de: 'size senken, um die Warnung loszuwerden', en: 'Lowering size to silence the warning' },
      caption: {
        de: 'Jemand senkt `size` von vm_nvme auf 2, damit Ceph die fehlende Kopie nicht mehr meldet.',
        en: 'Someone lowers the `size` of vm_nvme to 2 so that Ceph stops reporting the missing copy.',
      },
      say: {
        de: 'Der Pool schreibt weiter und gilt nicht mehr als degradiert. Genau das ist die Gefahr: Er hält ab jetzt nur zwei Kopien, auch wenn die Disk zurück ist, und die nächste defekte Disk hält ihn an.',
        en: 'The pool keeps writing and no longer counts as degraded. That is the danger: from now on it keeps only two copies, even once the disk is back, and the next failed disk stops it.',
      },
      commands: [
        { on: 'PMX1', line: 'ceph osd pool set vm_nvme size 2' },
        { on: 'PMX1', line: 'ceph -s' },
      ],
      checks: [
        {
          id: 'lowered',
          isMet: (world) => wantedCopies(world, 'PMX1', 'vm_nvme') === 2,
          reason: {
            de: 'Der Pool steht noch nicht auf `size 2`.',
            en: 'The pool is not set to `size 2` yet.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'three-copies',
      title: { de: 'Zurück auf drei', en: 'Back to three' },
      caption: {
        de: 'Setzen Sie `size` wieder auf 3, damit Ceph die dritte Kopie anlegt, sobald die Disk zurück ist.',
        en: 'Set `size` back to 3, so that Ceph restores the third copy when the disk returns.',
      },
      say: {
        de: 'Der Pool gilt wieder als degradiert, denn es fehlt weiter eine Kopie. Die Warnung verschwindet, wenn die Disk wieder da ist.',
        en: 'The pool counts as degraded again because a copy is still missing. The warning clears when the disk returns.',
      },
      commands: [{ on: 'PMX1', line: 'ceph osd pool set vm_nvme size 3' }],
      checks: [
        {
          id: 'restored',
          isMet: (world) => wantedCopies(world, 'PMX1', 'vm_nvme') === 3,
          reason: {
            de: 'Der Pool steht noch nicht auf `size 3`.',
            en: 'The pool is not set to `size 3` yet.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Ist die Disk wirklich tot, ersetzen Sie ihr OSD: `ceph osd out`, `pveceph osd destroy`, neue Disk, `pveceph osd create`. Warten Sie vor der nächsten Disk auf HEALTH_OK und fragen Sie `ceph osd ok-to-stop`. Nach zehn Minuten nimmt Ceph ein fehlendes OSD selbst heraus; bei drei Nodes hilft das nicht, denn ein vierter Platz für die dritte Kopie fehlt.',
    en: 'The commands are the same. If the disk is really dead, replace its OSD: `ceph osd out`, `pveceph osd destroy`, new disk, `pveceph osd create`. Before the next disk, wait for HEALTH_OK and ask `ceph osd ok-to-stop`. After ten minutes Ceph takes a missing OSD out by itself; with three nodes that does not help, as there is no fourth place for the third copy.',
  },
};
