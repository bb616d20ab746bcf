/**
 * Computes the answers to the architecture chooser's prediction questions, which are revealed when the reader lowers
 * the recovery point objective (RPO).
 */
import { assess, type Needs } from '#course/models/architecture/choose.ts';

/** The lowest values of the RPO slider, in minutes. */
export const LOW_RPOS = [5, 2, 1, 0] as const;

const replicationMeets = (needs: Needs) => !assess('dual-node', needs).obstacles.includes('rpo');

/** Whether replication meets an RPO of one minute. Undefined until the reader has set the RPO that low. */
export function meetsOneMinute(needs: Needs) {
  if (needs.rpoMinutes > 1) return undefined;
  return replicationMeets({ ...needs, rpoMinutes: 1 }) ? 'yes' : 'no';
}

/**
 * Returns the highest RPO that replication cannot meet. Undefined while replication meets the RPO that the reader has
 * set.
 */
export function missedRpo(needs: Needs) {
  if (replicationMeets(needs)) return undefined;
  return LOW_RPOS.find((rpoMinutes) => !replicationMeets({ ...needs, rpoMinutes }));
}
