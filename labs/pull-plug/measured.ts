/** What is measured after a failover: how long the service was down, and what it lacked when it was back. */
import { lostDataMs, outageMs } from '../../src/course/exercise/facts/outages.ts';
import type { LabQuestion } from '../../src/course/lab/question.ts';
import { downtimeQuestion } from '../downtime-question.ts';

const VM = '100';

export const measured: readonly LabQuestion[] = [
  downtimeQuestion(
    VM,
    {
      de: 'Die Ausfallzeit reicht vom Stromausfall bis zur ersten Antwort, nicht nur bis „started“.',
      en: 'Downtime runs from the power cut to the first response, not just to “started”.',
    },
    (world) => [
      {
        value: outageMs(world, '101') / 1000,
        why: {
          de: 'Das ist Container 101. Er bootet schneller.',
          en: 'That is container 101. It boots faster.',
        },
      },
      {
        value: lostDataMs(world, VM) / 1000,
        why: {
          de: 'Das ist der Datenverlust, nicht die Ausfallzeit.',
          en: 'That is the data delta, not the downtime.',
        },
      },
    ],
  ),
  {
    id: 'delta',
    question: {
      de: 'Wie viele Sekunden an Daten fehlen VM 100 auf PMX2?',
      en: 'How many seconds of data is VM 100 missing on PMX2?',
    },
    key: (world) => ({
      type: 'numeric',
      answer: { value: lostDataMs(world, VM) / 1000, unit: 's', tolerance: 2 },
      why: {
        de: 'Es fehlt alles zwischen dem letzten replizierten Snapshot und dem Stromausfall.',
        en: 'Everything between the last replicated snapshot and the power cut is missing.',
      },
      errors: [
        {
          value: outageMs(world, VM) / 1000,
          why: {
            de: 'Das ist die Ausfallzeit. In ihr hat die VM nichts geschrieben, also fehlt daraus auch nichts.',
            en: 'That is the downtime. The VM wrote nothing while it was down.',
          },
        },
        {
          value: (outageMs(world, VM) + lostDataMs(world, VM)) / 1000,
          why: {
            de: 'Das reicht bis zum Neustart. Geschrieben hat die VM nur, bis der Strom weg war.',
            en: 'That includes the downtime. The VM stopped writing when the power failed.',
          },
        },
      ],
    }),
  },
];
