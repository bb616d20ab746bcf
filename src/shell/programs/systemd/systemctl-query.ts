/** `systemctl status`, `is-active`, `is-failed`, `is-enabled` and the state of the whole system. */

import { journalOf } from '#simulator/journal.ts';
import { systemdTimestamp, wallTime } from '#simulator/os/wall-clock.ts';
import type { Process } from '../../types.ts';
import { formatEntry } from './journal-text.ts';
import { agoText } from './span.ts';
import { globMatches } from './systemctl-list.ts';
import { hasSystemd, statusBlock } from './systemctl-status.ts';
import { allUnits, findUnit, type UnitView, withSuffix } from './unit-view.ts';

/** Exit code for an unknown unit. */
const NOT_FOUND = 4;
const NOT_ACTIVE = 3;

function expand(process: Process, name: string): readonly UnitView[] {
  const { ctx, host } = process;
  if (/[*?[]/.test(name)) return allUnits(ctx.world, host).filter((view) => globMatches(name, view));
  const view = findUnit(ctx.world, host, name);
  return view ? [view] : [];
}

function lastLines(process: Process, view: UnitView, count: number): string {
  const { ctx, host } = process;
  const boot = ctx.world.os[host]?.bootCount ?? 0;
  const entries = journalOf(ctx.world, host).filter(
    (entry) => entry.unit === view.unit && entry.boot === boot,
  );
  const lines = (count > 0 ? entries.slice(-count) : []).map((entry) =>
    formatEntry(ctx.world, host, entry, 'short'),
  );
  return lines.length > 0 ? `\n${lines.join('')}` : '';
}

/** The system summary that `systemctl status` prints without a unit. */
function systemBlock(process: Process): string {
  const { ctx, host } = process;
  const os = ctx.world.os[host];
  const failed = allUnits(ctx.world, host).filter((view) => view.state.active === 'failed').length;
  const since = os?.upSinceMs ?? 0;
  const when = `${systemdTimestamp(wallTime(ctx.world, host, since))}; ${agoText(ctx.nowMs - since)}`;
  return (
    `● ${os?.hostname ?? host}\n    State: ${systemState(process)}\n    Units: ${Object.keys(os?.units ?? {}).length} loaded (incl. loaded aliases)\n` +
    `     Jobs: 0 queued\n   Failed: ${failed} units\n    Since: ${when}\n  systemd: 257.13-1~deb13u1\n`
  );
}

/** `systemctl status [UNIT…]`. Returns 0 if all units are active, 3 if one is not and 4 if one does not exist. */
export function runStatus(process: Process, names: readonly string[], lines: number): number {
  if (names.length === 0) {
    process.out(systemBlock(process));
    return 0;
  }
  let exitCode = 0;
  let isFirst = true;
  for (const name of names) {
    const views = expand(process, name);
    if (views.length === 0 && !/[*?[]/.test(name)) {
      process.err(`Unit ${withSuffix(name)} could not be found.\n`);
      exitCode = NOT_FOUND;
    }
    for (const view of views) {
      process.out(`${isFirst ? '' : '\n'}${statusBlock(process, view)}${lastLines(process, view, lines)}`);
      isFirst = false;
      if (view.state.active !== 'active' && exitCode === 0) exitCode = NOT_ACTIVE;
    }
  }
  return exitCode;
}

/** `systemctl is-active`. Returns 0 if at least one unit is active. */
export function runIsActive(process: Process, names: readonly string[], isQuiet: boolean): number {
  const views = names.map((name) => findUnit(process.ctx.world, process.host, name));
  for (const view of views) {
    if (!isQuiet) process.out(`${view?.state.active ?? 'inactive'}\n`);
  }
  if (views.some((view) => view?.state.active === 'active')) return 0;
  return views.every((view) => view === undefined) ? NOT_FOUND : NOT_ACTIVE;
}

/** `systemctl is-failed`. Returns 0 if at least one unit has failed. Without names, checks the whole system. */
export function runIsFailed(process: Process, names: readonly string[], isQuiet: boolean): number {
  if (names.length === 0) {
    const state = systemState(process);
    if (!isQuiet) process.out(`${state}\n`);
    return state === 'degraded' ? 0 : 1;
  }
  const states = names.map(
    (name) => findUnit(process.ctx.world, process.host, name)?.state.active ?? 'inactive',
  );
  for (const state of states) {
    if (!isQuiet) process.out(`${state}\n`);
  }
  return states.includes('failed') ? 0 : 1;
}

/** `systemctl is-enabled`. Returns 0 if at least one unit is enabled or static, and 4 if none exists. */
export function runIsEnabled(process: Process, names: readonly string[], isQuiet: boolean): number {
  const files = names.map((name) => findUnit(process.ctx.world, process.host, name)?.file);
  for (const [index, file] of files.entries()) {
    if (file === undefined && !hasSystemd(process, '253')) {
      const id = withSuffix(names[index] ?? '');
      process.err(`Failed to get unit file state for ${id}: No such file or directory\n`);
      return 1;
    }
    if (!isQuiet) process.out(`${file ?? 'not-found'}\n`);
  }
  if (files.some((file) => file === 'static' || file?.startsWith('enabled'))) return 0;
  return files.every((file) => file === undefined) ? NOT_FOUND : 1;
}

function systemState(process: Process): string {
  const { ctx, host } = process;
  const boot = ctx.world.os[host]?.boot;
  if (boot === 'shutting-down') return 'stopping';
  if (boot !== 'up' || allUnits(ctx.world, host).some(({ state }) => state.active === 'activating'))
    return 'starting';
  const hasFailed = allUnits(ctx.world, host).some((view) => view.state.active === 'failed');
  return hasFailed ? 'degraded' : 'running';
}

export function runIsSystemRunning(process: Process): number {
  const state = systemState(process);
  process.out(`${state}\n`);
  return state === 'running' ? 0 : 1;
}

/** `systemctl reset-failed`: marks failed units as inactive. */
export function resetFailed(process: Process, names: readonly string[]): number {
  for (const name of names) {
    if (expand(process, name).length > 0) continue;
    const id = withSuffix(name);
    process.err(`Failed to reset failed state of unit ${id}: Unit ${id} not loaded.\n`);
    return 1;
  }
  const views =
    names.length === 0
      ? allUnits(process.ctx.world, process.host)
      : names.flatMap((name) => expand(process, name));
  for (const { state } of views) {
    if (state.active !== 'failed') continue;
    state.active = 'inactive';
    delete state.result;
  }
  return 0;
}
