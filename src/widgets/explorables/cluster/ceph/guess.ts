/**
 * Computes the answers to the Ceph explorer's prediction questions. Each is undefined until the reader has done what
 * the question asks.
 */
import { COPIES_STORED_BY_STEP, type Settings, STEPS, stateOf } from './settings.ts';

/** The number of copies stored when the VM gets its acknowledgement. */
export const writeAnswerOf = ({ step }: Settings) =>
  STEPS[step] === 'acknowledge' ? String(COPIES_STORED_BY_STEP[step]) : undefined;

/** Returns whether the guests' I/O continues with two of three nodes down. */
export function failureAnswerOf(settings: Settings): 'works' | 'stops' | undefined {
  const { runningNodes, io } = stateOf('failure', settings);
  if (settings.nodes !== 3 || runningNodes !== 1) return undefined;
  return io === 'flows' ? 'works' : 'stops';
}
