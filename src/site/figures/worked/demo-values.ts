/**
 * Downtime and data loss derived from a guest's heartbeat lines. Each line holds the second in which it was
 * written.
 */
import { minutes, seconds } from './worked-value.ts';

/** The example in the lesson on fencing. */
const heartbeat = { lastBefore: 1200, firstAfter: 1366, lastReplicated: 1043 } as const;
const SECONDS = 1 / 3600;

export const demoValues = {
  'outage.seconds': seconds((heartbeat.firstAfter - heartbeat.lastBefore) * SECONDS, 0),
  'delta.seconds': seconds((heartbeat.lastBefore - heartbeat.lastReplicated) * SECONDS, 0),
  'delta.minutes': minutes((heartbeat.lastBefore - heartbeat.lastReplicated) * SECONDS, 1),
};
