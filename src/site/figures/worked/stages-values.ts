/** Module 3: the data that a failover loses, and the usable share of each cluster size. */
import { minutes, percent } from './worked-value.ts';

/** Largest loss in hours when every run succeeds: the state is as old as one interval and one transfer. */
function worstLoss(intervalMinutes: number, transferSeconds: number): number {
  return intervalMinutes / 60 + transferSeconds / 3600;
}

export const stagesValues = {
  'loss.fifteen.worst': minutes(worstLoss(15, 30), 1),
  'share.two-nodes': percent(1 / 2, 0),
  'share.three-nodes': percent(2 / 3, 0),
};
