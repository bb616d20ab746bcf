import { type ExerciseCode, REPLICATION_MINUTES } from '../../src/authoring.ts';

const TRANSFER_SECONDS = 40;
const RPO_MINUTES = 10;
const interval = Math.floor(RPO_MINUTES - TRANSFER_SECONDS / 60);

export const values: ExerciseCode['values'] = () => ({
  transfer: TRANSFER_SECONDS,
  rpo: RPO_MINUTES,
  interval,
  usualInterval: REPLICATION_MINUTES,
  usualLoss: Math.ceil(REPLICATION_MINUTES + TRANSFER_SECONDS / 60),
});

export const results: ExerciseCode['results'] = {
  interval: () => ({ value: interval, errors: { 'whole-rpo': RPO_MINUTES } }),
};
