/** The shell subsystem: receives terminal input, runs commands in virtual time and writes their output to the World. */

import * as z from 'zod/mini';
import { failOnMissingCode } from '#simulator/kernel/missing-code.ts';
import type { Subsystem } from '#simulator/kernel/types.ts';
import { containerKey } from '../container.ts';
import { withWorkBudget } from '../limits.ts';
import { ProgramTable } from '../programs/program-table.ts';
import type { Program, ShellContext, ShellState, ShellWorld } from '../types.ts';
import { resumeBackground } from './background.ts';
import { builtins } from './builtins/index.ts';
import { completeLogin, disconnectHost, openSession, reconnect } from './connection.ts';
import { endedCoroutine } from './coroutine.ts';
import { executeAndOr, executeList, interpret } from './execute.ts';
import { keySchema, lineSchema, openSchema, requestSchema, resizeSchema, typeSchema } from './inputs.ts';
import { Jobs } from './jobs.ts';
import { pressKey } from './keys.ts';
import { killProcess } from './kill.ts';
import { startRequest, updateRequests } from './requests.ts';
import { Scheduler } from './scheduler.ts';
import type { ShellRuntime } from './shell.ts';
import { Terminal } from './terminal.ts';
import { lineSource, runLine, typeKeys, typeLine } from './typing.ts';

/** The shell state before the first login. */
export function emptyShellState(): { shell: ShellState; output: ShellWorld['output'] } {
  return {
    shell: { sessions: {}, nextChunkSeq: 1, nextCoroutineId: 1, coroutines: [], jobs: {} },
    output: [],
  };
}

function createRuntime(ctx: ShellContext, programs: ProgramTable): ShellRuntime {
  const runtime: ShellRuntime = {
    ctx,
    programs,
    builtins,
    terminal: new Terminal(),
    jobs: new Jobs(),
    scheduler: new Scheduler({
      request: (coroutine, wait) => lineSource.request(runtime, coroutine, wait),
      ended: (coroutine) => lineSource.ended(runtime, coroutine),
    }),
    interpret,
    execute: executeList,
    killProcess,
  };
  return runtime;
}

/** Resumes the commands that were running in a copied World. Pipeline stages are resumed by their pipeline. */
function resume(runtime: ShellRuntime): void {
  const { scheduler, ctx } = runtime;
  const { sessions, coroutines, jobs } = ctx.world.shell;
  scheduler.load(coroutines);
  runtime.jobs.resume(
    jobs,
    (job, session) =>
      scheduler.all().find((coroutine) => coroutine.id === job.coroutine) ??
      endedCoroutine(job.coroutine, session, job.exitCode ?? 0),
  );
  scheduler.resume(coroutines, ({ session: id, root }) => {
    const session = sessions[id];
    if (session && root?.kind === 'line') return runLine(runtime, session, root);
    if (session && root?.kind === 'job') return resumeBackground(runtime, session, root, executeAndOr);
    return undefined;
  });
}

/** Creates the shell subsystem with these programs installed. */
export function shellSubsystem(programs: ProgramTable | readonly Program[]): Subsystem<ShellWorld> {
  const byName = programs instanceof ProgramTable ? programs : new ProgramTable().add({ programs });
  let cachedRuntime: ShellRuntime | undefined;

  /** Calls `act` with the runtime, runs every runnable coroutine, then flushes the output and saves the state. */
  function withRuntime(ctx: ShellContext, act: (runtime: ShellRuntime) => void): void {
    cachedRuntime ??= createRuntime(ctx, byName);
    cachedRuntime.ctx = ctx;
    const runtime = cachedRuntime;
    const run = () => {
      act(runtime);
      runtime.scheduler.run(ctx);
      updateRequests(runtime);
    };
    failOnMissingCode(() => withWorkBudget(run));
    cachedRuntime.terminal.flush(ctx.world);
    ctx.world.shell.coroutines = cachedRuntime.scheduler.state;
    ctx.world.shell.jobs = cachedRuntime.jobs.state;
  }

  return {
    name: 'shell',
    timers: {
      'shell.wake': (ctx, { coroutine }) =>
        withRuntime(ctx, (runtime) => runtime.scheduler.wake(ctx, coroutine)),
      'shell.events': (ctx) => withRuntime(ctx, (runtime) => runtime.scheduler.wakeForEvents(ctx)),
      'shell.hang-up': (ctx, { host, reason }) =>
        withRuntime(ctx, (runtime) => disconnectHost(runtime, host, reason)),
      'shell.reconnect': (ctx, { host }) => withRuntime(ctx, (runtime) => reconnect(runtime, host)),
    },
    listeners: {
      'os.booted': (ctx, { host = '' }) => {
        if (ctx.world.shell.sessions[host]?.isOnPage) ctx.schedule(0, 'shell.reconnect', { host });
      },
      'hardware.power-off': (ctx, { host }) => {
        if (host !== undefined) ctx.schedule(0, 'shell.hang-up', { host, reason: 'lost' });
      },
      'os.shutdown-started': (ctx, { host }) => {
        if (host !== undefined) ctx.schedule(0, 'shell.hang-up', { host, reason: 'closed' });
      },
      'guests.ended': (ctx, { host = '', data }) => {
        const remoteId = containerKey(host, data.vmid);
        const isUsed = ctx.world.shell.coroutines.some(({ remotes }) => remotes.includes(remoteId));
        if (isUsed) ctx.schedule(0, 'shell.hang-up', { host: remoteId, reason: 'lost' });
      },
    },
    onEvent: (ctx) => cachedRuntime?.scheduler.noticeEvent(ctx),
    inputs: {
      'shell.open': {
        schema: z.lazy(openSchema),
        apply: (ctx, input) => withRuntime(ctx, (runtime) => openSession(runtime, input)),
      },
      'shell.line': {
        schema: z.lazy(lineSchema),
        apply: (ctx, { session, text }) => {
          completeLogin(ctx.world, ctx.world.shell.sessions[session]);
          withRuntime(ctx, (runtime) => typeLine(runtime, session, text));
        },
      },
      'shell.key': {
        schema: z.lazy(keySchema),
        apply: (ctx, { session, key }) => withRuntime(ctx, (runtime) => pressKey(runtime, session, key)),
      },
      'shell.type': {
        schema: z.lazy(typeSchema),
        apply: (ctx, { session, data }) => withRuntime(ctx, (runtime) => typeKeys(runtime, session, data)),
      },
      'shell.request': {
        schema: z.lazy(requestSchema),
        apply: (ctx, { host, line, answers, task }) =>
          withRuntime(ctx, (runtime) => startRequest(runtime, { host, line, answers, task })),
      },
      'shell.resize': {
        schema: z.lazy(resizeSchema),
        apply: (ctx, { session, columns, rows }) => {
          const state = ctx.world.shell.sessions[session];
          if (state) Object.assign(state, { columns, rows });
        },
      },
    },
    isRestorable: () => cachedRuntime?.scheduler.isResumable ?? true,
    resume(ctx) {
      const { coroutines, jobs } = ctx.world.shell;
      if (coroutines.length === 0 && Object.keys(jobs).length === 0) return;
      cachedRuntime = createRuntime(ctx, byName);
      resume(cachedRuntime);
    },
  };
}
