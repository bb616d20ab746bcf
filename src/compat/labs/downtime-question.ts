/** The standard lab question about a failover's downtime. */

import { outageMs } from '../../course/exercise/facts/outages.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { AnswerKey, LabQuestion } from './question.ts';
import type { BothLanguages } from './screenplay.ts';

type TypicalMistakes = Extract<AnswerKey, { type: 'numeric' }>['errors'];

/** Asks for the length of a VM's last outage. `mistakes` returns typical wrong answers, in seconds. */
export function downtimeQuestion(
  vmid: string,
  why: BothLanguages,
  mistakes: (world: Readonly<ShellWorld>) => TypicalMistakes = () => [],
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
      errors: mistakes(world),
    }),
  };
}
