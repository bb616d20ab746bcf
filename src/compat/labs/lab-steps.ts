/** What the steps of labs have in common. */

import type { LabCheck } from './lab.ts';
import type { BothLanguages, DemoStep } from './screenplay.ts';

/** A step that changes the cluster; its programs and checks may take so much virtual time. */
export const STEP = { isMilestone: true, timeoutMs: 300_000 } as const satisfies Partial<DemoStep>;

export const MIB = 1024 * 1024;

/** What the learner finds on a host, and the lines that made it. */
export function found(on: string, what: BothLanguages, ...lines: readonly string[]): DemoStep {
  const commands = lines.map((line) => ({ on, line }));
  return { ...STEP, id: 'found', title: what, caption: what, say: what, commands, checks: [] };
}

/** The texts of a check that appears in the checklist. Phrase it as the state to reach: "VM 100 is running". */
export function goal(text: BothLanguages): Pick<LabCheck, 'goal' | 'reason'> {
  return { goal: text, reason: { de: `Nicht erreicht: ${text.de}`, en: `Not reached: ${text.en}` } };
}
