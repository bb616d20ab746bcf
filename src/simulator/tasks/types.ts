/** Types for Proxmox VE tasks: jobs that a worker process runs for a daemon or CLI tool, each with its own log file. */
import type { PmxcfsWorld } from '../pmxcfs/types.ts';

/** A unique task ID, such as `UPID:PMX1:00003039:0001E240:637C9A5F:qmstart:100:root@pam:`. */
export type Upid = string;

/** The program that forks a task's worker and writes its start and end to the cluster log. */
export interface TaskProgram {
  /** The program's name, such as `pvedaemon`, `pve-ha-lrm` or `qm`. */
  readonly name: string;
  readonly pid: number;
  /** Whether the program shows the log on its terminal while the task runs. */
  readonly isForeground: boolean;
}

/** A process that works on a task. */
export interface Worker {
  readonly upid: Upid;
  readonly program: TaskProgram;
}

export interface TasksWorld extends PmxcfsWorld {
  /** Running workers by host. All other task state is stored in each host's files. */
  tasks: Record<string, readonly Worker[]>;
}

declare module '../kernel/types.ts' {
  interface EventMap {
    'tasks.started': { upid: string; program: string };
    /** A worker writes a line to the system log. */
    'tasks.logged': { upid: string; program: string; text: string; isError: boolean };
    /** A task has ended. `status` is `OK`, `WARNINGS: 1` or an error message. */
    'tasks.ended': { upid: string; status: string; program: string };
  }
}
