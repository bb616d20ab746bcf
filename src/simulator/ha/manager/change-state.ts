/** Changes the state of an HA service. All of the manager's state changes go through these functions. */
import type { ServiceState, Sid } from '../types.ts';
import type { Round } from './round.ts';

export interface StateParameters {
  readonly node?: string;
  readonly target?: string;
  readonly timeout?: number;
}

/**
 * Sets a service's state without logging it. Assigns a new uid and clears the previous command's fields, but keeps
 * `failed_nodes` and `maintenance_node`.
 */
export function setState(round: Round, sid: Sid, to: ServiceState, parameters: StateParameters = {}): void {
  const status = round.status.service_status[sid];
  if (status === undefined) return;
  for (const key of ['cmd', 'running', 'target', 'timeout'] as const) delete status[key];
  Object.assign(status, { state: to, uid: round.env.newUid() }, parameters);
}

/** Sets a service's state and logs the change. */
export function changeState(
  round: Round,
  sid: Sid,
  to: ServiceState,
  parameters: StateParameters = {},
): void {
  const from = round.status.service_status[sid]?.state;
  if (from === undefined) return;
  setState(round, sid, to, parameters);
  round.env.report('service-state', { sid, from, to, ...parameters });
}
