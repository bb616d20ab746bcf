/**
 * How long each part of the demo takes to play at normal speed. The player and the build, which measures the steps for
 * the seek bar, both use these times.
 */
import type { Instruction } from '#course/demo/instruction.ts';
import type { Step } from '#course/exercise/exercise.ts';

/** How many times faster than real time the cluster's clock runs while a step waits for it. */
export const TIME_LAPSE = 10;

/** The reading time per character, at 15 characters a second as for subtitles. */
const CHARACTER_MS = 1000 / 15;
/** Extra time to find and read the highlighted line or the measured figures. */
const EXTRA_MS = { line: 2000, outage: 10_000 } as const;
const ENTER_PAUSE_MS = 350;
/** Time for the pointer to move to a control and pause there before it clicks. */
const POINT_MS = 800;
const FILL_MS = 60;
const READ_MS = { page: 2500, task: 3500, stage: 3000 } as const;

/** The time for reading a step's task (`ready`) or its result (`done`). */
export function readingMs(
  step: Pick<Step, 'task' | 'done' | 'showsOutage'> | undefined,
  phase: 'ready' | 'done',
): number {
  if (!step) return 0;
  if (phase === 'ready') return step.task.length * CHARACTER_MS;
  return step.done.length * CHARACTER_MS + (step.showsOutage ? EXTRA_MS.outage : EXTRA_MS.line);
}

/** The time for which a cue stays on the screen; 0 for other instructions. Typing varies like a person's. */
export function cueMs(instruction: Instruction): number {
  switch (instruction.kind) {
    case 'type':
      return instruction.character === ' ' ? 82 : 40 + (instruction.character.charCodeAt(0) % 5) * 6;
    case 'enter':
      return ENTER_PAUSE_MS;
    case 'point':
      return POINT_MS;
    case 'fill':
      return FILL_MS;
    case 'read':
      return READ_MS[instruction.what];
    default:
      return 0;
  }
}
