/** Builds the simulator's starting state (`Start`) for a terminal transcript in a lesson. */
import type { Start } from '#course/start/start.ts';
import { type DemoStage, linesUntil } from './demo-stages.ts';

export interface SessionOrigin {
  /** Name of the scenario that the transcript starts from. */
  readonly start: string;
  /** The stage of the live demo that the transcript continues from. */
  readonly stage?: DemoStage;
  /** Lines that are played first and not shown. */
  readonly before?: readonly string[];
  /** The lines that are shown. */
  readonly lines?: readonly string[];
}

export function sessionStart({ start, stage, before = [], lines = [] }: SessionOrigin): Start {
  return {
    cluster: start,
    ...(lines.some((line) => /\bexplain\b/.test(line)) ? { explainSetup: true } : {}),
    setup: [...(stage ? linesUntil(stage) : []), ...before.map((line) => ({ line, exit: 'any' as const }))],
  };
}
