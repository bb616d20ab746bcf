/** Normalises the HA resource states used by `ha-manager status`, `resources.cfg` and the API. */
import type { Guest } from '../inventory.ts';

type HaState = NonNullable<Guest['haState']>;

const WORDS: Readonly<Record<Exclude<HaState, 'unknown'>, readonly string[]>> = {
  // Every resource is shown as `ignore` while HA is disarmed in that mode.
  started: ['started', 'starting', 'enabled', 'request_start', 'request_start_balance', 'ignore'],
  stopped: ['stopped', 'stopping', 'request_stop'],
  disabled: ['disabled', 'clearing error flag'],
  ignored: ['ignored', 'deleting', 'not found'],
  error: ['error'],
  freeze: ['freeze'],
  queued: ['queued'],
  busy: ['migrate', 'relocate'],
  recovery: ['fence', 'recovery'],
};

const STATES = new Map(
  Object.entries(WORDS).flatMap(([state, words]) => words.map((word) => [word, state as HaState] as const)),
);

export function haStateOf(word: string): HaState {
  return STATES.get(word) ?? 'unknown';
}
