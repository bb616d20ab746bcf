/** `qm guest exec` and `exec-status`: programs that the agent starts in a VM. */
import { allocatePid } from '#simulator/os/units.ts';
import { makeDirectory, readFile, removeFile, writeFile } from '../../files.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { fail, failParameter } from '../../pve-cli/errors.ts';
import { prettyJson } from '../../pve-cli/perl-json.ts';
import type { ContainerView, Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { shellQuoted } from '../core/shell-quote.ts';
import { type AgentLink, requireAgent, requireLinux } from './agent-link.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** The guest process that `qm guest exec` is waiting for, and the deadline. */
    agentCommand: { readonly pid: number; readonly untilMs: number };
  }
}

type Steps<T> = Generator<Wait, T, Resume>;

/** The directory for the input and output of agent processes, on the host and as mounted in the VM. */
const HOST_DIRECTORY = '/run/qemu-agent';
const GUEST_DIRECTORY = '/run/qemu-ga';
const INPUT_MAX = 2 ** 20;
const TIMEOUT_S = 30;
const SECOND_MS = 1000;

/**
 * Base name of an agent process's files. It includes the VM's PID, so a restarted VM does not see earlier processes.
 */
function stemOf({ guest }: AgentLink, pid: number): string {
  return `${guest.vmid}-${guest.pid}-${pid}`;
}

function withResults(view: ContainerView): ContainerView {
  return { ...view, mounts: [{ at: GUEST_DIRECTORY, source: HOST_DIRECTORY }] };
}

/**
 * Checks that the program to run exists in the VM.
 * @throws PveError with the agent's error message if it does not
 */
function* requireProgram(process: Process, container: ContainerView, words: readonly string[]): Steps<void> {
  const [name = ''] = words;
  const quoted = shellQuoted(name);
  const quiet = { container, capture: () => undefined };
  if ((yield* process.spawn(process.host, `command -v ${quoted}`, quiet)) === 0) return;
  let output = '';
  const capture = (text: string) => {
    output += text;
  };
  // This runs nothing. The shell's error message reveals whether a real VM would have the program.
  yield* process.spawn(process.host, quoted, { container, capture });
  if (output.includes('not simulated'))
    fail(`qm guest exec ${container.vmid} -- ${words.join(' ')}: not simulated yet`);
  const error = `Failed to execute child process “${name}” (No such file or directory)`;
  fail(`Agent error: Guest agent command failed, error was '${error}'`);
}

function* begin(process: Process, link: AgentLink, words: readonly string[], input: string): Steps<number> {
  const { ctx, host } = process;
  const os = ctx.world.os[host];
  const container = withResults(link.view);
  yield* requireProgram(process, container, words);
  const pid = os ? allocatePid(os) : 1;
  const stem = stemOf(link, pid);
  makeDirectory(process, HOST_DIRECTORY);
  writeFile(process, `${HOST_DIRECTORY}/${stem}.in`, input);
  const at = `${GUEST_DIRECTORY}/${stem}`;
  const command = `${words.map(shellQuoted).join(' ')} <${at}.in >${at}.out 2>${at}.err`;
  yield* process.spawn(host, `{ ${command}; echo $? >${at}.exit; } &`, { container, env: {} });
  return pid;
}

/** Returns a process's status, or undefined for an unknown PID. The final result can be read only once. */
function statusOf(process: Process, link: AgentLink, pid: number): Record<string, unknown> | undefined {
  const stem = `${HOST_DIRECTORY}/${stemOf(link, pid)}`;
  const textOf = (ending: string) => {
    const found = readFile(process, `${stem}.${ending}`);
    return found.ok ? found.value : undefined;
  };
  if (textOf('in') === undefined) return undefined;
  const exit = textOf('exit');
  if (exit === undefined) return { exited: 0 };
  const [out, err] = [textOf('out'), textOf('err')];
  for (const ending of ['in', 'out', 'err', 'exit']) removeFile(process, `${stem}.${ending}`);
  return {
    exitcode: Number(exit),
    exited: 1,
    ...(out ? { 'out-data': out } : {}),
    ...(err ? { 'err-data': err } : {}),
  };
}

function* inputOf(process: Process, isPassed: boolean): Steps<string> {
  const input = isPassed ? yield* process.readAll() : '';
  if (input.length > INPUT_MAX) fail("'input-data' (STDIN) is limited to 1 MiB, aborting");
  return input;
}

/**
 * Runs `qm guest exec`: starts a program in the VM and, by default, waits for its result.
 * @throws PveError
 */
export function* executeInGuest(process: Process, { text, rest }: Parameters): ProgramRun {
  const { vmid = '', synchronous = '1', timeout, 'pass-stdin': passes } = text;
  if (timeout !== undefined && synchronous === '0')
    failParameter('synchronous', "needs to be set for 'timeout'");
  const saved = process.savedState('agentCommand');
  const input = saved ? '' : yield* inputOf(process, passes === '1');
  const link = requireAgent(process, vmid);
  if (rest.length === 0) fail('command or input-data (or both) required');
  requireLinux(process, link, `qm guest exec ${vmid} -- ${rest.join(' ')}`);
  const pid = saved?.pid ?? (yield* begin(process, link, rest, input));
  const limitMs = Number(timeout ?? TIMEOUT_S) * SECOND_MS || Number.MAX_SAFE_INTEGER;
  const { untilMs } = process.ensureState('agentCommand', () => ({
    kind: 'agentCommand',
    pid,
    untilMs: process.ctx.nowMs + limitMs,
  }));
  while (synchronous === '1' && process.ctx.nowMs < untilMs) {
    const status = statusOf(process, requireAgent(process, vmid), pid);
    if (status?.exited === 1) {
      process.out(prettyJson(status));
      return 0;
    }
    yield { for: 'time', ms: SECOND_MS };
  }
  if (synchronous === '1') process.err('timeout reached, returning pid\n');
  process.out(prettyJson({ pid }));
  return 0;
}

/**
 * Runs `qm guest exec-status`: prints the status of a program that the agent started.
 * @throws PveError if the agent is unavailable or the PID is unknown
 */
export function printExecStatus(process: Process, { text: { vmid = '', pid = '' } }: Parameters): number {
  const status = statusOf(process, requireAgent(process, vmid), Number(pid));
  process.out(prettyJson(status ?? fail(`Agent error: PID ${Number(pid)} does not exist`)));
  return 0;
}
