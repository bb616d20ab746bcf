/** Runs the web interface's requests, each in its own session, so that a busy terminal cannot block them. */
import { allocatePid } from '#simulator/os/units.ts';
import { endTask, startTask, writeTaskLog } from '#simulator/tasks/tasks.ts';
import { nextRequestNumber, requestError, requestOutput, requestSession } from '../requests.ts';
import type { Request, RequestState, ShellWorld } from '../types.ts';
import { newSession } from './connection.ts';
import { pressKey } from './keys.ts';
import type { ShellRuntime } from './shell.ts';
import { typeLine } from './typing.ts';

const FINISHED_REQUESTS_MAX = 50;
/** The exit code of a command that loses its terminal (SIGHUP). */
const HUNG_UP = 129;
const QUESTIONS_MAX = 16;

export function startRequest(runtime: ShellRuntime, request: Request): void {
  const { ctx } = runtime;
  const { world } = ctx;
  const { host, line } = request;
  // Older stored runs name this task, which `qm migrate` and `pct migrate` start themselves.
  const task = request.task?.type === 'hamigrate' ? undefined : request.task;
  const os = world.os[host];
  if (os?.boot !== 'up') return;
  const number = nextRequestNumber(world);
  const session = newSession(ctx.nowMs, { session: requestSession({ number }), host }, undefined);
  session.readerLang = world.shell.sessions[host]?.readerLang ?? session.readerLang;
  session.pid = allocatePid(os);
  session.mode = 'prompt';
  world.shell.sessions[session.id] = session;
  const { length } = world.output;
  const positions = { eventsFrom: world.events.length, outputFrom: length, loggedTo: length };
  const upid = task && startTask(ctx, host, task);
  const kept = (world.shell.requests ?? []).filter(
    (old) => old.exitCode === undefined || old.number > number - FINISHED_REQUESTS_MAX,
  );
  world.shell.requests = [...kept, { ...request, ...positions, task, number, upid }];
  typeLine(runtime, session.id, line);
}

/** Returns the UPID of the first task that the request's command started, directly or indirectly. */
function startedTask(world: ShellWorld, request: RequestState): string | undefined {
  const own = new Set<number>();
  for (const { seq, type, data, cause } of world.events.slice(request.eventsFrom)) {
    const isCommand =
      type === 'shell.command' && 'session' in data && data.session === requestSession(request);
    if (!isCommand && (cause === undefined || !own.has(cause))) continue;
    if (type === 'tasks.started' && 'upid' in data) return data.upid;
    own.add(seq);
  }
  return undefined;
}

/** Answers the command's prompts. Once the answers run out, sends Ctrl-D, and finally Ctrl-C. */
function answerQuestions(runtime: ShellRuntime, request: RequestState): readonly string[] {
  const id = requestSession(request);
  const answers = [...(request.answers ?? [])];
  for (let asked = 1; asked <= QUESTIONS_MAX && runtime.scheduler.reader(id); asked++) {
    const answer = answers.shift();
    if (answer === undefined) pressKey(runtime, id, asked < QUESTIONS_MAX ? 'ctrl-d' : 'ctrl-c');
    else typeLine(runtime, id, answer);
    runtime.scheduler.run(runtime.ctx);
  }
  return answers;
}

function updateRequest(runtime: ShellRuntime, before: RequestState): RequestState {
  const { ctx } = runtime;
  const { world } = ctx;
  const { host, task } = before;
  const answers = answerQuestions(runtime, before);
  runtime.terminal.flush(world);
  const upid = before.upid ?? startedTask(world, before);
  const printed = task ? requestOutput(world, before, { from: before.loggedTo }) : '';
  if (upid !== undefined && printed !== '') writeTaskLog(ctx, host, upid, printed);
  const request = { ...before, answers, upid, loggedTo: world.output.length };
  const session = world.shell.sessions[requestSession(request)];
  if (session && session.mode !== 'closed' && runtime.scheduler.foreground(session.id).length > 0)
    return request;
  const ended = {
    ...request,
    answers: [],
    exitCode: session?.mode === 'prompt' ? session.lastExit : HUNG_UP,
  };
  delete world.shell.sessions[requestSession(request)];
  if (task && upid !== undefined)
    endTask(ctx, host, upid, requestError(world, ended)?.split('\n').at(-1) ?? 'OK');
  return ended;
}

/** Updates all running requests. Call this whenever commands have run. */
export function updateRequests(runtime: ShellRuntime): void {
  const { shell } = runtime.ctx.world;
  if (!shell.requests?.some(({ exitCode }) => exitCode === undefined)) return;
  shell.requests = shell.requests.map((request) =>
    request.exitCode === undefined ? updateRequest(runtime, request) : request,
  );
}
