/**
 * Computes the answers to the Ceph explorer's prediction questions. Each is undefined until the reader has done what
 * the question asks.
 */
import { type Settings, STEPS, STORED, stateOf } from './settings.ts';

/** The number of copies stored when the VM gets its acknowledgement. */
export const writeAnswerOf = ({ step }: Settings) =>
  STEPS[step] === 'acknowledge' ? String(STORED[step]) : undefined;

/** Returns whether the guests' I/O continues with two of three nodes down. */
export function failureAnswerOf(settings: Settings): 'works' | 'stops' | undefined {
  const { runningNodes, io } = stateOf('failure', settings);
  if (settings.nodes !== 3 || runningNodes !== 1) return undefined;
  return io === 'flows' ? 'works' : 'stops';
}
