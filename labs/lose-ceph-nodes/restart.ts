/** The VM of the lost node starts elsewhere: as late as with ZFS, but with everything it had written. */
import { answersOn } from '../../src/course/exercise/facts/cluster.ts';
import { lostDataMs } from '../../src/course/exercise/facts/outages.ts';
import type { LabStep } from '../../src/course/lab/lab.ts';
import type { LabQuestion } from '../../src/course/lab/question.ts';
import type { ShellWorld } from '../../src/shell/types.ts';
import { downtimeQuestion } from '../downtime-question.ts';
import { goal, STEP } from '../lab-steps.ts';
import { option } from '../options.ts';

const VM = '100';
/** Ceph goes on with two copies after 25 to 30 seconds. */
const WRITES_HUNG_S = 25;

const hasMoved = (world: Readonly<ShellWorld>) => answersOn(world, 'PMX3', VM);

const downtime = downtimeQuestion(
  VM,
  {
    de: 'Ceph ändert an der Ausfallzeit nichts: Fencing, Übernahme und Booten dauern so lange wie mit ZFS.',
    en: 'Ceph does not change the downtime: fencing, recovery and booting take as long as with ZFS.',
  },
  () => [
    {
      value: WRITES_HUNG_S,
      why: {
        de: 'So lange stockten die Schreibzugriffe der anderen Gäste. VM 100 war ganz aus.',
        en: 'That is how long other guests’ writes stalled. VM 100 was down for longer.',
      },
    },
  ],
);

const missing: LabQuestion = {
  id: 'missing',
  question: { de: 'Welche Daten hat VM 100 verloren?', en: 'Which data has VM 100 lost?' },
  key: (world) => ({
    type: 'single',
    options: [
      option(
        {
          de: 'Nichts von dem, was die Disk bestätigt hatte',
          en: 'Nothing that the disk had acknowledged',
        },
        lostDataMs(world, VM) === 0,
        {
          de: 'Jede bestätigte Änderung lag auf allen drei Nodes. Nur was noch im Arbeitsspeicher stand, ist weg.',
          en: 'Every acknowledged change was on all three nodes. Only what was still in memory is gone.',
        },
      ),
      option(
        { de: 'Alles seit der letzten Replikation', en: 'Everything since the last replication' },
        false,
        {
          de: 'Das gilt für ZFS mit Replikation. Ceph bestätigt erst, wenn alle Kopien geschrieben sind.',
          en: 'That holds for ZFS with replication. Ceph only acknowledges once all copies are written.',
        },
      ),
      option({ de: 'Ein Drittel der Daten', en: 'A third of the data' }, false, {
        de: 'Es fehlt ein Drittel der Kopien. Von jedem Block sind zwei andere da.',
        en: 'A third of the copies is missing. There are two others of each block.',
      }),
    ],
  }),
};

export const restart: LabStep = {
  ...STEP,
  timeoutMs: 600_000,
  id: 'restart',
  conceal: 'while-asking',
  title: { de: 'Die Ausfallzeit messen', en: 'Measure the downtime' },
  caption: {
    de: 'Lassen Sie die Zeit laufen, bis HA VM 100 auf PMX3 gestartet hat. Lesen Sie dann auf PMX1 mit dem Simulator-Befehl `explain` die Ausfallzeit ab.',
    en: 'Let time run until HA has started VM 100 on PMX3. Then run the simulator command `explain` on PMX1 to see the downtime.',
  },
  clock: 'manual',
  say: {
    de: 'PMX3 verwendet dieselbe Disk wie zuvor PMX2. Anders als bei der Replikation fehlen deshalb keine Daten.',
    en: 'PMX3 uses the same disk that PMX2 did. Unlike with replication, no data is missing.',
  },
  commands: [
    { on: 'PMX1', line: 'watch ha-manager status', until: hasMoved },
    { on: 'PMX1', line: 'explain' },
  ],
  checks: [
    {
      id: 'moved',
      isMet: hasMoved,
      ...goal({ de: 'VM 100 antwortet auf PMX3', en: 'VM 100 responds on PMX3' }),
    },
  ],
  hints: [
    {
      de: '`ha-manager status` zeigt den Fortschritt. HA braucht 120 bis 150 s, bei Ausfall des Masters länger. Danach bootet die VM.',
      en: '`ha-manager status` shows the progress. HA takes 120 to 150 s, or longer if the master failed. Then the VM boots.',
    },
    {
      de: '`explain` nennt die Ausfallzeit am Ende der Ausgabe.',
      en: '`explain` prints the downtime at the end of its output.',
    },
  ],
  questions: [downtime, missing],
};
