/** The shell subsystem: receives terminal input, runs commands in virtual time and writes their output to the World. */

import type { Room } from '../../simulator/kernel/types.ts';
import { containerPlace } from '../container.ts';
import { withWorkBudget } from '../limits.ts';
import { failOnMissingCode } from '../missing-code.ts';
import { ProgramTable } from '../programs/program-table.ts';
import type { Program, ShellContext, ShellState, ShellWorld } from '../types.ts';
import { resumeBackground } from './background.ts';
import { builtins } from './builtins/index.ts';
import { completeLogin, loseHost, openSession, reconnect } from './connection.ts';
import { executeAndOr, executeList, interpret } from './execute.ts';
import { keySchema, lineSchema, openSchema, requestSchema, resizeSchema, typeSchema } from './inputs.ts';
import { Jobs } from './jobs.ts';
import { pressKey } from './keys.ts';
import { killProcess } from './kill.ts';
import { followRequests, startRequest } from './requests.ts';
import type { Machine } from './shell.ts';
import { endedStrand } from './strand.ts';
import { Scheduler } from './strands.ts';
import { Terminal } from './terminal.ts';
import { lineSource, runLine, typeKeys, typeLine } from './typing.ts';

/** The shell state before the first login. */
export function emptyShellState(): { shell: ShellState; output: ShellWorld['output'] } {
  return { shell: { sessions: {}, nextChunkSeq: 1, nextStrandId: 1, strands: [], jobs: {} }, output: [] };
}

function createMachine(ctx: ShellContext, programs: ProgramTable): Machine {
  const machine: Machine = {
    ctx,
    programs,
    builtins,
    terminal: new Terminal(),
    jobs: new Jobs(),
    scheduler: new Scheduler({
      request: (strand, wait) => lineSource.request(machine, strand, wait),
      ended: (strand) => lineSource.ended(machine, strand),
    }),
    interpret,
    execute: executeList,
    killProcess,
  };
  return machine;
}

/** Resumes the commands that were running in a copied World. Pipeline stages are resumed by their pipeline. */
function resume(machine: Machine): void {
  const { scheduler, ctx } = machine;
  const { sessions, strands, jobs } = ctx.world.shell;
  scheduler.load(strands);
  machine.jobs.resume(
    jobs,
    (job, session) =>
      scheduler.all().find((strand) => strand.id === job.strand) ??
      endedStrand(job.strand, session, job.exitCode ?? 0),
  );
  scheduler.resume(strands, ({ session: id, root }) => {
    const session = sessions[id];
    if (session && root?.kind === 'line') return runLine(machine, session, root);
    if (session && root?.kind === 'job') return resumeBackground(machine, session, root, executeAndOr);
    return undefined;
  });
}

/** Creates the shell subsystem with these programs installed. */
export function shellRoom(programs: ProgramTable | readonly Program[]): Room<ShellWorld> {
  const byName = programs instanceof ProgramTable ? programs : new ProgramTable().add({ programs });
  let kept: Machine | undefined;

  /** Calls `act` with the runtime, runs every runnable coroutine, then flushes the output and saves the state. */
  function enter(ctx: ShellContext, act: (machine: Machine) => void): void {
    kept ??= createMachine(ctx, byName);
    kept.ctx = ctx;
    const machine = kept;
    const run = () => {
      act(machine);
      machine.scheduler.run(ctx);
      followRequests(machine);
    };
    failOnMissingCode(() => withWorkBudget(run));
    kept.terminal.flush(ctx.world);
    ctx.world.shell.strands = kept.scheduler.state;
    ctx.world.shell.jobs = kept.jobs.state;
  }

  return {
    name: 'shell',
    timers: {
      'shell.wake': (ctx, { strand }) => enter(ctx, (machine) => machine.scheduler.wake(ctx, strand)),
      'shell.events': (ctx) => enter(ctx, (machine) => machine.scheduler.wakeForEvents(ctx)),
      'shell.hang-up': (ctx, { host, reason }) => enter(ctx, (machine) => loseHost(machine, host, reason)),
      'shell.reconnect': (ctx, { host }) => enter(ctx, (machine) => reconnect(machine, host)),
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
        const place = containerPlace(host, data.vmid);
        const isUsed = ctx.world.shell.strands.some(({ remotes }) => remotes.includes(place));
        if (isUsed) ctx.schedule(0, 'shell.hang-up', { host: place, reason: 'lost' });
      },
    },
    onEvent: (ctx) => kept?.scheduler.noticeEvent(ctx),
    inputs: {
      'shell.open': {
        schema: openSchema,
        apply: (ctx, input) => enter(ctx, (machine) => openSession(machine, input)),
      },
      'shell.line': {
        schema: lineSchema,
        apply: (ctx, { session, text }) => {
          completeLogin(ctx.world, ctx.world.shell.sessions[session]);
          enter(ctx, (machine) => typeLine(machine, session, text));
        },
      },
      'shell.key': {
        schema: keySchema,
        apply: (ctx, { session, key }) => enter(ctx, (machine) => pressKey(machine, session, key)),
      },
      'shell.type': {
        schema: typeSchema,
        apply: (ctx, { session, data }) => enter(ctx, (machine) => typeKeys(machine, session, data)),
      },
      'shell.request': {
        schema: requestSchema,
        apply: (ctx, { host, line, answers, task }) =>
          enter(ctx, (machine) => startRequest(machine, { host, line, answers, task })),
      },
      'shell.resize': {
        schema: resizeSchema,
        apply: (ctx, { session, columns, rows }) => {
          const state = ctx.world.shell.sessions[session];
          if (state) Object.assign(state, { columns, rows });
        },
      },
    },
    isRestorable: () => kept?.scheduler.isResumable ?? true,
    resume(ctx) {
      const { strands, jobs } = ctx.world.shell;
      if (strands.length === 0 && Object.keys(jobs).length === 0) return;
      kept = createMachine(ctx, byName);
      resume(kept);
    },
  };
}
