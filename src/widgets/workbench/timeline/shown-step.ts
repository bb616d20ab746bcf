/** A step of what a fault has led to, in the reader's words. */
import type { Step } from '../../../simulator/story/step.ts';
import { type Reader, stepText, waitText } from '../../../simulator/story/telling.ts';

export interface ShownStep {
  readonly key: number;
  /** Virtual moment. */
  readonly atMs: number;
  readonly text: string;
  /** What it waited for. */
  readonly wait?: string;
}

export function shownStep(step: Step, reader: Reader): ShownStep {
  return {
    key: step.seq,
    atMs: step.atMs,
    text: stepText(step, reader),
    ...(step.waitedFor ? { wait: waitText(step.waitedFor, reader) } : {}),
  };
}
