/** L2.4: two failovers, one without and one with the CRM master, and what their mean allows. */
import { requiredMtbf } from '../../src/availability/required.ts';
import { answersOn, isUp, votes } from '../../src/course/exercise/facts/cluster.ts';
import { meanOutageMs, outageCount } from '../../src/course/exercise/facts/outages.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import type { LabQuestion } from '../../src/course/lab/question.ts';
import { downtimeQuestion } from '../downtime-question.ts';
import { found, goal, STEP } from '../lab-steps.ts';

const VM = '100';
const GOAL = 0.9999;
const HOUR_MS = 3_600_000;
const DAY_HOURS = 24;

function daysBetweenFailures(meanMs: number): number {
  return requiredMtbf('uptime', GOAL, meanMs / HOUR_MS).hours / DAY_HOURS;
}

const last = downtimeQuestion(VM, {
  de: 'Die Ausfallzeit reicht vom Stromausfall bis zur ersten Antwort, einschließlich Booten.',
  en: 'Downtime runs from the power cut to the first response, including the boot.',
});

const budget: readonly LabQuestion[] = [
  {
    id: 'mean',
    question: {
      de: 'Wie lang ist das Mittel aus beiden Ausfällen?',
      en: 'What is the mean of both outages?',
    },
    key: (world) => ({
      type: 'numeric',
      answer: { value: meanOutageMs(world, VM) / 1000, unit: 's', tolerance: 5 },
      why: { de: 'Das ist Ihre gemessene MTTR.', en: 'That is the MTTR you have measured.' },
      errors: [
        {
          value: (2 * meanOutageMs(world, VM)) / 1000,
          why: { de: 'Das ist die Summe.', en: 'That is the sum.' },
        },
      ],
    }),
  },
  {
    id: 'mttf',
    question: {
      de: 'Für 99,99 %: Wie viele Tage müssen im Mittel zwischen zwei solchen Ausfällen liegen?',
      en: 'For 99.99 %: how many days must there be between two such outages, on average?',
    },
    key: (world) => {
      const days = daysBetweenFailures(meanOutageMs(world, VM));
      return {
        type: 'numeric',
        answer: { value: days, unit: 'd', tolerance: days / 10 },
        why: {
          de: 'MTTF = MTTR · A / (1 − A), also gut das Zehntausendfache.',
          en: 'MTTF = MTTR · A / (1 − A), that is about ten thousand times as long.',
        },
        errors: [
          {
            value: days * DAY_HOURS,
            why: { de: 'Das sind die Stunden.', en: 'Those are the hours.' },
          },
          {
            value: days / 10,
            why: { de: 'Das reicht für 99,9 %.', en: 'That is enough for 99.9 %.' },
          },
        ],
      };
    },
  },
];

function plug(host: string) {
  const fault = { kind: 'power-off', host } as const;
  return {
    fault,
    button: { label: { de: `${host} vom Strom trennen`, en: `Cut power to ${host}` }, fault },
  };
}

const powerOn = { kind: 'power-on', host: 'PMX2' } as const;

export const lab: Lab = {
  id: 'L2.4',
  title: { de: 'Die eigene MTTR messen', en: 'Measure your own MTTR' },
  goal: {
    de: 'VM 100 läuft unter HA auf PMX2, PMX1 ist HA-Master. Sie messen zwei Failover und berechnen die mittlere Wiederherstellungszeit (MTTR).',
    en: 'VM 100 runs under HA on PMX2, and PMX1 is the HA master. Time two failovers and calculate the mean time to recovery (MTTR).',
  },
  scenario: 'pair-qdevice',
  before: [
    found(
      'PMX2',
      { de: 'Eine HA-Ressource.', en: 'An HA resource.' },
      'qm create 100 --name web1; ha-manager add vm:100',
      'sleep 90; ha-manager status',
    ),
  ],
  steps: [
    {
      ...STEP,
      timeoutMs: 600_000,
      id: 'other',
      conceal: true,
      title: { de: 'Den ersten Failover messen', en: 'Time the first failover' },
      caption: {
        de: 'Trennen Sie PMX2 vom Strom und warten Sie, bis VM 100 auf PMX1 antwortet. Der Simulator-Befehl `explain` zeigt dort die Ausfallzeit.',
        en: 'Cut the power to PMX2 and wait until VM 100 responds on PMX1. Run the simulator command `explain` there to see the downtime.',
      },
      say: {
        de: 'HA braucht 120 bis 150 s, dazu kommt das Booten der VM. Planen Sie mit 140 s plus Bootzeit.',
        en: 'HA takes 120 to 150 s, and then the VM has to boot. Plan for 140 s plus boot time.',
      },
      faults: [plug('PMX2').fault],
      commands: [
        { on: 'PMX1', line: 'journalctl -fu pve-ha-crm', until: (world) => answersOn(world, 'PMX1', VM) },
        { on: 'PMX1', line: 'explain' },
      ],
      buttons: [plug('PMX2').button],
      checks: [
        {
          id: 'first',
          isMet: (world) => answersOn(world, 'PMX1', VM),
          ...goal({ de: 'VM 100 antwortet auf PMX1', en: 'VM 100 responds on PMX1' }),
        },
      ],
      questions: [last],
      hints: [
        {
          de: 'Die Uhr hält an, sobald die VM wieder antwortet.',
          en: 'The clock pauses once the VM responds again.',
        },
        {
          de: 'Auf PMX1: `explain`. Die Ausfallzeit steht am Ende der Ausgabe.',
          en: 'On PMX1: `explain`. The downtime is at the end of the output.',
        },
      ],
    },
    {
      ...STEP,
      id: 'back',
      title: { de: 'PMX2 wieder einschalten', en: 'Bring PMX2 back' },
      caption: {
        de: 'Schalten Sie PMX2 ein und warten Sie, bis er wieder im Cluster ist.',
        en: 'Power on PMX2 and wait until it has rejoined the cluster.',
      },
      say: {
        de: 'VM 100 bleibt auf PMX1, der zugleich Master ist.',
        en: 'VM 100 stays on PMX1, which is also the master.',
      },
      faults: [powerOn],
      commands: [{ on: 'PMX1', line: 'sleep 120; pvecm status' }],
      buttons: [{ label: { de: 'PMX2 einschalten', en: 'Power on PMX2' }, fault: powerOn }],
      checks: [
        {
          id: 'votes',
          isMet: (world) => isUp(world, 'PMX2') && votes(world, 'PMX1')?.total === 3,
          ...goal({
            de: 'PMX2 läuft und der Cluster zählt drei Stimmen',
            en: 'PMX2 is up and the cluster counts three votes',
          }),
        },
      ],
      hints: [
        {
          de: 'Wählen Sie „PMX2 einschalten“. `pvecm status` zeigt die Stimmen.',
          en: 'Select “Power on PMX2”. `pvecm status` shows the votes.',
        },
      ],
    },
    {
      ...STEP,
      timeoutMs: 600_000,
      id: 'master',
      conceal: true,
      title: { de: 'Den Ausfall des Masters messen', en: 'Time the failure of the master' },
      caption: {
        de: 'Trennen Sie nun PMX1 vom Strom. Führen Sie `explain` auf PMX2 aus, sobald VM 100 dort antwortet.',
        en: 'Now cut the power to PMX1. Once VM 100 responds on PMX2, run `explain` there.',
      },
      say: {
        de: 'Zwei Messungen sind wenig. In der Lektion stehen fünfzig: Sie häufen sich bei genau diesen beiden Werten.',
        en: 'Two measurements are a small sample. The lesson shows fifty, which cluster around these two values.',
      },
      faults: [plug('PMX1').fault],
      commands: [
        { on: 'PMX2', line: 'journalctl -fu pve-ha-crm', until: (world) => answersOn(world, 'PMX2', VM) },
        { on: 'PMX2', line: 'explain' },
      ],
      buttons: [plug('PMX1').button],
      checks: [
        {
          id: 'second',
          isMet: (world) => outageCount(world, VM) > 1 && answersOn(world, 'PMX2', VM),
          ...goal({ de: 'VM 100 antwortet auf PMX2', en: 'VM 100 responds on PMX2' }),
        },
      ],
      questions: [last, ...budget],
      hints: [
        {
          de: 'Die erste Messung finden Sie im erledigten Schritt 1.',
          en: 'Your first measurement is listed under the completed step 1.',
        },
        {
          de: '`explain` zeigt den letzten Ausfall, `explain 2` den davor. MTTF = MTTR · A / (1 − A); ein Tag hat 86.400 s.',
          en: '`explain` shows the latest outage, `explain 2` the one before. MTTF = MTTR · A / (1 − A); a day has 86,400 s.',
        },
      ],
    },
  ],
  onHardware: {
    de: 'Messen Sie es an Ihrem Cluster, bevor er in Betrieb geht: Ziehen Sie zehnmal den Stecker und stoppen Sie die Zeit. Die Wartezeiten sind dieselben, nur Ihre VM bootet anders.',
    en: 'Measure it on your cluster before it goes into production: pull the plug ten times and time each failover. The timeouts are the same, but your VM’s boot time will differ.',
  },
};
