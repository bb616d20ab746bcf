/** The state that a local resource manager keeps between rounds. */
import type { NodeShutdown } from '../messages.ts';
import type { LrmMode, LrmResult, LrmStateName, ServiceState, ServiceStatus, Sid } from '../types.ts';

/** A queued or running command for one service. */
export interface Job {
  /** The id of the manager's command. Absent for the stops of a node shutdown, whose results are not reported. */
  uid?: string;
  state: ServiceState;
  target?: string;
  timeout?: number;
  /** The progress of an action that takes more than one round. */
  step?: 'starting' | 'stopping' | 'moving';
}

export interface LrmState {
  status: LrmStateName;
  mode: LrmMode;
  shutdown?: { kind: NodeShutdown | 'restart'; sinceS: number };
  /** The services in the manager status that was last read. */
  services: Record<Sid, ServiceStatus>;
  jobs: Record<Sid, Job>;
  results: Record<Sid, LrmResult>;
  /** Failed starts on this node so far. */
  tries: Record<Sid, number>;
  emptyRounds: number;
  /** Stops that failed while the node shuts down. */
  failedStops: number;
  hasWatchdog: boolean;
}
