/** How long a failover took, asked in the same words in each lab. */

import { outageMs } from '../../course/exercise/facts/outages.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { AnswerKey, LabQuestion } from './question.ts';
import type { BothLanguages } from './screenplay.ts';

type Slips = Extract<AnswerKey, { type: 'numeric' }>['errors'];

/** Asks for the last outage of a VM; `slips` are wrong answers, in seconds. */
export function downtimeQuestion(
  vmid: string,
  why: BothLanguages,
  slips: (world: Readonly<ShellWorld>) => Slips = () => [],
): LabQuestion {
  return {
    id: 'downtime',
    question: {
      de: `Wie lange war VM ${vmid} nicht erreichbar?`,
      en: `How long was VM ${vmid} down?`,
    },
    key: (world) => ({
      type: 'numeric',
      answer: { value: outageMs(world, vmid) / 1000, unit: 's', tolerance: 5 },
      why,
      errors: slips(world),
    }),
  };
}
