/** Runs a command as a Proxmox VE worker task, whose output goes to both the terminal and the task log. */
import { allocatePid } from '#simulator/os/units.ts';
import { endTask, startTask, type TaskSpec, workerPid, writeTaskLog } from '#simulator/tasks/tasks.ts';
import type { Process, ProgramRun } from '../types.ts';
import { PveError } from './errors.ts';

/** The task's type and id, and the name of the tool that starts it. */
interface WorkerSpec extends Pick<TaskSpec, 'type' | 'id'> {
  readonly tool: string;
}

/** The task status when the worker is interrupted by Ctrl-C or by its caller. */
const INTERRUPTED = 'received interrupt';

/**
 * Runs `run` as a foreground task of root. The whole log streams to standard output. The final status line is not
 * printed; an error is printed by the code that catches the `PveError`. The task's locks end with it.
 */
export function* runAsTask(
  process: Process,
  { tool, type, id }: WorkerSpec,
  run: (worker: Process) => ProgramRun,
): ProgramRun {
  const { ctx, host } = process;
  const os = ctx.world.os[host];
  if (os === undefined) return yield* run(process);
  const program = { name: tool, pid: allocatePid(os), isForeground: true };
  const upid = startTask(ctx, host, { type, id, program });
  process.ownTask(upid);
  process.begunTask?.(upid);
  const out = (text: string) => {
    writeTaskLog(ctx, host, upid, text);
    process.out(text);
  };
  const spawn: Process['spawn'] = (where, line, options) =>
    process.spawn(where, line, { capture: out, ...options });
  let status = INTERRUPTED;
  try {
    const exitCode = yield* run({ ...process, out, err: out, spawn, workerPid: workerPid(upid) });
    status = 'OK';
    return exitCode;
  } catch (error) {
    if (error instanceof PveError) status = error.message;
    throw error;
  } finally {
    endTask(ctx, host, upid, status);
  }
}
