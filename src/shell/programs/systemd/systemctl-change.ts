/** `systemctl start`, `stop`, `enable`, `mask` and related verbs. */

import { startNetworking } from '#simulator/os/network/networking.ts';
import { readSshdConfig, startSshd } from '#simulator/os/network/sshd.ts';
import { unitDefinition } from '#simulator/os/unit-table.ts';
import {
  blockingMask,
  enableUnit,
  isMasked,
  maskPath,
  requestUnitStop,
  restartUnit,
  startUnit,
  stopUnit,
} from '#simulator/os/units.ts';
import { withIgnoredSettings } from '../../ignored-settings.ts';
import { NotSimulated } from '../../not-simulated.ts';
import type { Process, ProgramRun, Resume, ShellContext, Wait } from '../../types.ts';
import { signalOf } from '../processes/pgrep.ts';
import { initScriptText } from './init-scripts.ts';
import { unitFacts } from './unit-facts.ts';
import { linksCreatedText, linksRemovedText, maskUnit, unmaskUnit } from './unit-files.ts';
import { findUnit, type UnitView, withSuffix } from './unit-view.ts';

export type JobVerb =
  'start' | 'stop' | 'restart' | 'reload' | 'try-restart' | 'reload-or-restart' | 'try-reload-or-restart';

const STOP_MS = 120;
const RELOAD_MS = 60;
/** Polling interval and timeout while waiting for a service to stop (`TimeoutStopSec` of the HA daemons). */
const POLL_MS = 1000;
const STOP_TIMEOUT_MS = 95_000;
/** Exit code for an unknown unit. */
const NOT_FOUND = 5;

/** Services that read their files again on a reload. */
const RELOADS: Readonly<Record<string, (ctx: ShellContext, host: string) => unknown>> = {
  ssh: startSshd,
  networking: startNetworking,
};

/** Resolves a verb to a basic action, given the unit's current state. */
function resolveVerb(verb: JobVerb, view: UnitView): 'start' | 'stop' | 'restart' | 'reload' | 'nothing' {
  const canReload = unitFacts(view.unit).canReload === true;
  const isActive = view.state.active === 'active';
  if (verb.startsWith('try-') && !isActive) return 'nothing';
  if (verb === 'try-restart') return 'restart';
  if (verb === 'reload-or-restart' || verb === 'try-reload-or-restart') {
    return isActive && canReload ? 'reload' : 'restart';
  }
  return verb;
}

function reportUnknownUnit(process: Process, verb: JobVerb, id: string): number {
  const state = verb === 'stop' || verb === 'reload' ? 'not loaded' : 'not found';
  process.err(`Failed to ${verb} ${id}: Unit ${id} ${state}.\n`);
  return NOT_FOUND;
}

function* reload(process: Process, view: UnitView): ProgramRun {
  if (!unitFacts(view.unit).canReload) {
    process.err(
      `Failed to reload ${view.id}: Job type reload is not applicable for unit ${view.id}.\nSee system logs and 'systemctl status ${view.id}' for details.\n`,
    );
    return 1;
  }
  if (view.state.active !== 'active') {
    process.err(`${view.id} is not active, cannot reload.\n`);
    return 1;
  }
  yield { for: 'time', ms: RELOAD_MS };
  const { ctx, host } = process;
  // ssh.service tests the file first, so a mistake leaves the running server alone.
  const lines = view.unit === 'ssh' ? readSshdConfig(ctx.world, host).errors : [];
  if (lines.length > 0) {
    ctx.emit('os.unit-errors', { unit: view.unit, lines }, host);
    process.err(
      `Job for ${view.id} failed.\nSee "systemctl status ${view.id}" and "journalctl -xeu ${view.id}" for details.\n`,
    );
    return 1;
  }
  withIgnoredSettings(process, () => RELOADS[view.unit]?.(ctx, host));
  return 0;
}

/** Waits until the service is ready to stop or systemd's timeout expires. */
function* awaitEnd({ ctx, host }: Process, { unit, state }: UnitView): Generator<Wait, void, Resume> {
  if (state.active !== 'active') return;
  const untilMs = ctx.nowMs + STOP_TIMEOUT_MS;
  while (!requestUnitStop(ctx, host, unit, 'nothing') && ctx.nowMs < untilMs)
    yield { for: 'time', ms: POLL_MS };
}

/** Runs one job on one unit and waits for it to finish. */
function* runJob(process: Process, verb: JobVerb, name: string): ProgramRun {
  const { ctx, host } = process;
  const view = findUnit(ctx.world, host, name);
  if (!view) return reportUnknownUnit(process, verb, withSuffix(name));
  const action = resolveVerb(verb, view);
  if (action === 'nothing') return 0;
  if (action === 'reload') return yield* reload(process, view);
  if (unitDefinition(view.unit)?.refusesManualJobs) {
    process.err(
      `Failed to ${verb} ${view.id}: Operation refused, unit ${view.id} may be requested by dependency only (it is configured to refuse manual start/stop).\n` +
        `See system logs and 'systemctl status ${view.id}' for details.\n`,
    );
    return 4;
  }
  if (action === 'stop') {
    yield* awaitEnd(process, view);
    yield { for: 'time', ms: view.state.active === 'active' ? STOP_MS : 0 };
    stopUnit(ctx, host, view.unit);
    return 0;
  }
  const masked = blockingMask(ctx.world, host, view.unit);
  if (masked) {
    process.err(`Failed to ${verb} ${view.id}: Unit ${withSuffix(masked)} is masked.\n`);
    return 1;
  }
  if (action === 'restart') yield* awaitEnd(process, view);
  const isStarting = action === 'restart' || view.state.active !== 'active';
  const result = withIgnoredSettings(process, () =>
    (action === 'restart' ? restartUnit : startUnit)(ctx, host, view.unit),
  );
  const isSkipped = result.ok && result.skippedFor !== undefined;
  if (isStarting && !isSkipped) yield { for: 'time', ms: unitDefinition(view.unit)?.startMs ?? STOP_MS };
  const hasFailed = !result.ok || findUnit(ctx.world, host, name)?.state.active === 'failed';
  if (!hasFailed) return 0;
  process.err(
    `Job for ${view.id} failed because the control process exited with error code.\n` +
      `See "systemctl status ${view.id}" and "journalctl -xeu ${view.id}" for details.\n`,
  );
  return 1;
}

/** Runs a job on each unit. Returns the exit code of the last failure, or 0. */
export function* runJobs(process: Process, verb: JobVerb, names: readonly string[]): ProgramRun {
  let exitCode = 0;
  for (const name of names) {
    const result = yield* runJob(process, verb, name);
    if (result !== 0) exitCode = result;
  }
  return exitCode;
}

export type FileVerb = 'enable' | 'disable' | 'reenable' | 'mask' | 'unmask';

const NO_INSTALL_SECTION = `The unit files have no installation config (WantedBy=, RequiredBy=, UpheldBy=,
Also=, or Alias= settings in the [Install] section, and DefaultInstance= for
template units). This means they are not meant to be enabled or disabled using systemctl.
${' '}
Possible reasons for having these kinds of units are:
• A unit may be statically enabled by being symlinked from another unit's
  .wants/, .requires/, or .upholds/ directory.
• A unit's purpose may be to act as a helper for some other unit which has
  a requirement dependency on it.
• A unit may be started when needed via activation (socket, path, timer,
  D-Bus, udev, scripted systemctl call, ...).
• In case of template units, the unit is meant to be enabled with some
  instance name specified.
`;

function setEnabled(process: Process, view: UnitView, isOn: boolean): number {
  if (view.file === 'masked' && isOn) {
    process.err(`Failed to enable unit: Unit ${maskPath(view.unit)} is masked\n`);
    return 1;
  }
  if (view.file === 'static') {
    process.err(NO_INSTALL_SECTION);
    return 0;
  }
  process.err(initScriptText(view.unit, isOn));
  if (view.state.enabled !== isOn) process.err((isOn ? linksCreatedText : linksRemovedText)(view.unit));
  enableUnit(process.ctx, process.host, view.unit, isOn);
  return 0;
}

function setMasked(process: Process, view: UnitView, isOn: boolean): number {
  if (isMasked(process.ctx.world, process.host, view.unit) === isOn) return 0;
  const path = maskPath(view.unit);
  process.err(isOn ? `Created symlink '${path}' → '/dev/null'.\n` : `Removed '${path}'.\n`);
  (isOn ? maskUnit : unmaskUnit)(process.ctx, process.host, view.unit);
  return 0;
}

function changeFile(process: Process, verb: FileVerb, name: string): number {
  const view = findUnit(process.ctx.world, process.host, name);
  if (!view) {
    process.err(`Failed to ${verb} unit: Unit ${withSuffix(name)} does not exist\n`);
    return 1;
  }
  if (verb === 'mask' || verb === 'unmask') return setMasked(process, view, verb === 'mask');
  if (verb === 'reenable' && view.file === 'enabled') setEnabled(process, view, false);
  return setEnabled(process, view, verb !== 'disable');
}

/**
 * Enables, disables, masks or unmasks units. With `isNow` (`--now`), it also starts or stops them, except for
 * `unmask`.
 */
export function* changeUnitFiles(
  process: Process,
  verb: FileVerb,
  names: readonly string[],
  isNow: boolean,
): Generator<Wait, number, Resume> {
  for (const name of names) {
    const exitCode = changeFile(process, verb, name);
    if (exitCode !== 0) return exitCode;
  }
  if (!isNow || verb === 'unmask') return 0;
  return yield* runJobs(process, verb === 'enable' || verb === 'reenable' ? 'start' : 'stop', names);
}

/** `systemctl kill`: SIGTERM stops a service cleanly, while SIGKILL makes it fail. */
export function sendSignal(process: Process, names: readonly string[], signal: string): number {
  const number = signalOf(`-${signal}`);
  if (number === undefined) throw new NotSimulated(`kill -s ${signal}`);
  for (const name of names) {
    const view = findUnit(process.ctx.world, process.host, name);
    if (view?.state.pid === undefined) {
      const id = withSuffix(name);
      process.err(`Failed to kill unit ${id}: ${view ? 'No such process' : `Unit ${id} not loaded.`}\n`);
      return 1;
    }
    process.signal(view.state.pid, number);
  }
  return 0;
}
