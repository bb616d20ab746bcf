/** `start`, `stop`, `shutdown` and `reboot` of `qm` and `pct`, executed locally or delegated to HA. */

import type { GuestKind } from '#simulator/guests/kinds.ts';
import { backupProcessLock, configLock } from '#simulator/guests/locks.ts';
import { isHeld } from '#simulator/os/locks.ts';
import { isOn } from '#simulator/settings/values.ts';
import { endTask } from '#simulator/tasks/tasks.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { ignoredOption, unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  guestWord,
  isHaManaged,
  requireGuest,
  requireQuorum,
  requireUnlocked,
  runHaManager,
  vmidArgument,
} from './guest-helpers.ts';
import { detailedStatusOf } from './queries.ts';
import { isRunning, shutDownLocalGuest, startLocalGuest, stopLocalGuest } from './start-stop.ts';

/** Default time to wait for a guest to shut down, in seconds. */
const SHUTDOWN_TIMEOUT_S = 60;

/** The local guest that a command acts on, and the process that runs the command. */
interface PowerRequest {
  readonly process: Process;
  readonly kind: GuestKind;
  readonly vmid: string;
  /** Run even if the guest is locked (`--skiplock`). */
  readonly ignoresLock: boolean;
}

/** Aborts the guest's shutdown tasks, which releases their lock. */
function overruleShutdowns({ process: { ctx, host, out }, kind, vmid }: PowerRequest): void {
  const type = `${kind.task}shutdown`;
  const tasks = (ctx.world.tasks[host] ?? [])
    .map(({ upid }) => upid)
    .filter((upid) => upid.includes(`:${type}:${vmid}:`));
  for (const upid of tasks) endTask(ctx, host, upid, 'received interrupt');
  if (tasks.length > 0) out(`overruled ${type} tasks: ${tasks.join(', ')}\n`);
}

/**
 * Runs an action as a task that holds the configuration's lock file, after checking that the guest is not locked. A
 * container with the `mounted` lock may still start and stop, and a VM may start while its backup is running.
 */
function runPowerTask(
  subject: PowerRequest,
  action: string,
  run: (inTask: PowerRequest) => ProgramRun,
  overrules = false,
): ProgramRun {
  const { process, kind, vmid, ignoresLock } = subject;
  return runAsTask(process, { tool: kind.tool, type: `${kind.task}${action}`, id: vmid }, function* (worker) {
    const inTask = { ...subject, process: worker };
    if (overrules) overruleShutdowns(inTask);
    yield* holdLock(worker, configLock(kind, vmid));
    if (action === 'start' && isHeld(worker.ctx.world, worker.host, backupProcessLock(vmid)))
      return isRunning(worker, vmid) ? 0 : yield* run(inTask);
    const isMounted = kind.type === 'lxc' && requireGuest(worker, kind, vmid).lock === 'mounted';
    if (ignoresLock || (isMounted && /^(?:start|stop)$/.test(action))) requireGuest(worker, kind, vmid);
    else requireUnlocked(worker, kind, vmid);
    return yield* run(inTask);
  });
}

/** Delegates the action to the HA manager, which executes it in its next rounds on the guest's node. */
function requestFromHa(
  { process, kind, vmid }: PowerRequest,
  action: 'start' | 'stop',
  words: string,
): ProgramRun {
  return runAsTask(process, { tool: kind.tool, type: `ha${action}`, id: vmid }, (worker) => {
    worker.out(`Requesting HA ${action} for ${kind.noun} ${vmid}\n`);
    return runHaManager(worker, words);
  });
}

/**
 * The error message for a shutdown timeout. For containers it reports the failure of the external command `lxc-stop`.
 */
function timeoutText({ kind, vmid }: PowerRequest, timeoutS: number): string {
  return kind.type === 'qemu'
    ? 'VM quit/powerdown failed - got timeout'
    : `command 'lxc-stop -n ${vmid} --nokill --timeout ${timeoutS}' failed: exit code 1`;
}

function* shutDown(subject: PowerRequest, timeoutS: number, isForced: boolean): ProgramRun {
  const { process, vmid } = subject;
  if (detailedStatusOf(process, vmid) === 'paused') {
    if (!isForced) fail('VM is paused - cannot shutdown');
    process.err('VM is paused - stop instead of shutdown\n');
    return yield* stopLocalGuest(process, vmid);
  }
  if (yield* shutDownLocalGuest(process, vmid, timeoutS)) return 0;
  return isForced ? yield* stopLocalGuest(process, vmid) : fail(timeoutText(subject, timeoutS));
}

function* restart(subject: PowerRequest, timeoutS: number): ProgramRun {
  yield* shutDown(subject, timeoutS, false);
  return yield* startLocalGuest(subject.process, subject.kind, subject.vmid);
}

/**
 * Checks that a container is running or stopped as required. `pct` checks before it starts a task; `qm` leaves that
 * to the task.
 * @throws PveError
 */
function requireState(subject: PowerRequest, mustBeRunning: boolean): void {
  const { process, kind, vmid } = subject;
  if (kind.type === 'qemu' || isRunning(process, vmid) === mustBeRunning) return;
  requireGuest(process, kind, vmid);
  fail(`${kind.noun} ${vmid} ${mustBeRunning ? 'not' : 'already'} running`);
}

function start(subject: PowerRequest): ProgramRun {
  const { process, kind, vmid } = subject;
  requireState(subject, false);
  requireQuorum(process);
  if (isHaManaged(process, kind, vmid))
    return requestFromHa(subject, 'start', `set ${kind.service}:${vmid} --state started`);
  return runPowerTask(subject, 'start', (inTask) => {
    const isTemplate = isOn(requireGuest(inTask.process, kind, vmid).template);
    if (isTemplate) fail(`you can't start a ${kind.type === 'qemu' ? 'vm' : 'CT'} if it's a template`);
    return startLocalGuest(inTask.process, kind, vmid);
  });
}

function stop(subject: PowerRequest, { text }: Parameters): ProgramRun {
  const { process, kind, vmid } = subject;
  requireState(subject, true);
  if (isHaManaged(process, kind, vmid))
    return requestFromHa(subject, 'stop', `crm-command stop ${kind.service}:${vmid} 0`);
  const overrules = text['overrule-shutdown'] === '1';
  return runPowerTask(subject, 'stop', (inTask) => stopLocalGuest(inTask.process, vmid), overrules);
}

function shutdown(subject: PowerRequest, { text }: Parameters): ProgramRun {
  const { process, kind, vmid } = subject;
  requireState(subject, true);
  const timeoutS = Number(text.timeout ?? SHUTDOWN_TIMEOUT_S);
  if (isHaManaged(process, kind, vmid))
    return requestFromHa(subject, 'stop', `crm-command stop ${kind.service}:${vmid} ${timeoutS}`);
  return runPowerTask(subject, 'shutdown', (inTask) => shutDown(inTask, timeoutS, text.forceStop === '1'));
}

function reboot(subject: PowerRequest, { text }: Parameters): ProgramRun {
  const { process, vmid } = subject;
  if (!isRunning(process, vmid)) {
    requireGuest(process, subject.kind, vmid);
    fail(`VM ${vmid} not running`);
  }
  const timeoutS = Number(text.timeout ?? SHUTDOWN_TIMEOUT_S);
  return runPowerTask(subject, 'reboot', (inTask) => restart(inTask, timeoutS));
}

const timeout: OptionDeclaration = {
  name: 'timeout',
  type: 'integer',
  minimum: 0,
  description: `Seconds to wait for the guest to shut down. The default is ${SHUTDOWN_TIMEOUT_S}.`,
};

const skiplock: OptionDeclaration = {
  name: 'skiplock',
  type: 'boolean',
  description: 'Run the command even if the guest is locked.',
};

/** Declares `start`, `stop`, `shutdown` and `reboot` for VMs or containers. */
export function powerCommands(kind: GuestKind): readonly CommandDeclaration[] {
  const command = (
    word: string,
    description: string,
    options: readonly OptionDeclaration[],
    run: (subject: PowerRequest, parameters: Parameters) => ProgramRun,
  ): CommandDeclaration => ({
    words: [word],
    implementedBy: kind.type === 'qemu' ? 'PVE::API2::Qemu' : 'PVE::API2::LXC::Status',
    arguments: [vmidArgument(kind)],
    options,
    description,
    run: (process, parameters) =>
      catchPveError(process, () => {
        const { vmid = '', skiplock } = parameters.text;
        return run({ process, kind, vmid, ignoresLock: skiplock === '1' }, parameters);
      }),
  });
  const forceStop: OptionDeclaration = {
    name: 'forceStop',
    type: 'boolean',
    description: 'Stop the guest forcibly if it has not shut down when the timeout expires.',
  };
  const isVm = kind.type === 'qemu';
  const hardTimeout = {
    ...timeout,
    description: 'Maximum number of seconds to wait for the command to finish.',
  };
  const hard = isVm ? [skiplock, hardTimeout] : [skiplock];
  const starting = isVm
    ? [
        'force-cpu',
        'machine',
        'migratedfrom',
        'migration_network',
        'migration_type',
        'stateuri',
        'targetstorage',
      ]
    : [];
  const ending = isVm
    ? [ignoredOption('keepActive', "Leave the VM's volumes active after it has stopped.")]
    : [];
  return [
    command(
      'start',
      `Start a ${guestWord(kind)}.`,
      [
        ...hard,
        ...starting.map((name) => unsimulatedOption(name)),
        ...(isVm ? [] : [unsimulatedOption('debug', 'boolean')]),
      ],
      start,
    ),
    command(
      'stop',
      `Stop a ${guestWord(kind)} immediately, without shutting down its operating system.`,
      [
        ...hard,
        ...ending,
        {
          name: 'overrule-shutdown',
          type: 'boolean',
          description: 'Abort any running shutdown task of the guest before stopping it.',
        },
      ],
      stop,
    ),
    command(
      'shutdown',
      `Shut down a ${guestWord(kind)} cleanly through its operating system.`,
      [timeout, forceStop, ...(isVm ? [skiplock] : []), ...ending],
      shutdown,
    ),
    command('reboot', `Shut down a ${guestWord(kind)} and start it again.`, [timeout], reboot),
  ];
}
