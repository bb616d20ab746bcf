/** Manual pages: programs that only this course has. */
import type { ManualPage } from './page.ts';

export const courseProgramPages: Readonly<Record<string, ManualPage>> = {
  explain: {
    section: 1,
    brief: 'explain a failure step by step',
    synopsis: ['[N | --all | GUEST]'],
    description: [
      'This program exists only in the course. On a real cluster, you have to piece the same information together from the logs of all nodes.',
      'Lists the last fault, the events that followed and what the cluster waited for, each with its time of day and the time since the fault. It ends with the downtime of each guest. It covers the whole cluster, including hosts that this one cannot reach.',
      "The explanation is built from the simulator's event log, in which each event names its cause.",
    ],
    options: [
      ['N', 'The fault before the last one is 2, the one before that 3.'],
      ['GUEST', 'Number or name of a guest: only what led to its last outage.'],
      ['--all', 'Every fault since the beginning, oldest first.'],
    ],
    examples: [
      ['explain', 'What happened, and why did it take so long?'],
      ['explain 100', 'Why was guest 100 down?'],
    ],
    seeAlso: ['journalctl(1)', 'ha-manager(1)', 'pvecm(1)'],
  },
};
