/** Manual pages: programs that only this course has. */
import type { ManualPage } from './page.ts';

export const courseProgramPages: Readonly<Record<string, ManualPage>> = {
  explain: {
    section: 1,
    brief: 'explain a failure step by step',
    synopsis: ['[N | --all | GUEST]'],
    description: [
      'This program exists only in the course. On a real cluster, you have to piece the same information together from the logs of all nodes.',
      'explain lists the last fault, the events that followed and what the cluster waited for. Each entry shows the time of day and the time since the fault. The list ends with the downtime of each guest. It covers the whole cluster, including hosts that this host cannot reach.',
      'If HA has given up on a guest after a failed start or stop, explain also names the cause and shows how to clear the error.',
      "The explanation is built from the simulator's event log, in which each event names its cause.",
    ],
    options: [
      ['N', 'Explain an earlier fault: 1 is the last fault, 2 is the one before it, and so on.'],
      ['GUEST', 'Show only the events that led to the last outage of this guest. Give its VMID or name.'],
      ['--all', 'Explain every fault since the simulation started, oldest first.'],
    ],
    examples: [
      ['explain', 'Show what happened after the last fault, and how long each step took.'],
      ['explain 100', 'Show why guest 100 was down.'],
    ],
    seeAlso: ['journalctl(1)', 'ha-manager(1)', 'pvecm(1)'],
  },
};
