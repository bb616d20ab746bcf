/** Helpers for the steps of labs written in TypeScript. */

import type { LabCheck } from './lab.ts';
import type { BothLanguages, DemoStep } from './screenplay.ts';

/**
 * Defaults for a step that changes the cluster. The timeout is the virtual time allowed for its commands and checks.
 */
export const STEP = { isMilestone: true, timeoutMs: 300_000 } as const satisfies Partial<DemoStep>;

export const MIB = 1024 * 1024;

/** Creates a setup step that runs `lines` on the host `on`. `what` describes the state that the learner then finds. */
export function found(on: string, what: BothLanguages, ...lines: readonly string[]): DemoStep {
  const commands = lines.map((line) => ({ on, line }));
  return { ...STEP, id: 'found', title: what, caption: what, say: what, commands, checks: [] };
}

/** The texts of a check that appears in the checklist. Phrase it as the state to reach: "VM 100 is running". */
export function goal(text: BothLanguages): Pick<LabCheck, 'goal' | 'reason'> {
  return { goal: text, reason: { de: `Nicht erreicht: ${text.de}`, en: `Not reached: ${text.en}` } };
}
