/** The time for which continuous playback shows a caption. */
import type { Step } from '../../../course/exercise/exercise.ts';
import type { Phase } from './model.ts';

/** The reading time per character, at 15 characters a second as for subtitles. */
const CHARACTER_MS = 1000 / 15;
/** Extra time to find and read the highlighted line or the measured figures. */
const EXTRA_MS = { line: 2000, outage: 8000 } as const;

export function readingMs(
  step: Pick<Step, 'task' | 'done' | 'showsOutage'> | undefined,
  phase: Phase,
): number {
  if (!step || phase === 'running') return 0;
  if (phase === 'ready') return step.task.length * CHARACTER_MS;
  return step.done.length * CHARACTER_MS + (step.showsOutage ? EXTRA_MS.outage : EXTRA_MS.line);
}
