/** Resolves a command name to a program, based on `PATH` and the installed packages. */

import { memoize } from '#simulator/kernel/memoize.ts';
import { type ExecTarget, runsInContainers } from '../container.ts';
import { getVariable } from '../environment.ts';
import type { Program, ShellContext } from '../types.ts';
import type { Shell } from './shell.ts';

/** The search path when `PATH` is not set. */
const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Splits a search path, resolving the links `/bin` and `/sbin` to their targets in `/usr`. */
const directoriesOf = memoize((path): readonly string[] =>
  path.split(':').map((directory) => directory.replace(/^\/(s?bin)$/, '/usr/$1').replace(/\/$/, '')),
);

export function hasSearchPath(shell: Shell): boolean {
  return directoriesOf(getVariable(shell.environment, 'PATH') ?? DEFAULT_PATH).some(
    (directory) => directory !== '',
  );
}

/** Whether the program is installed on this host or container. */
export function isInstalled(ctx: ShellContext, { host, container }: ExecTarget, program: Program): boolean {
  const { role, packageName, isPresent } = program.availability ?? {};
  if (container) return program.availability === undefined && runsInContainers(program);
  if (isPresent?.(ctx.world, host) === false) return false;
  if (role !== undefined && ctx.world.hardware.hosts[host]?.role !== role) return false;
  return packageName === undefined || Object.hasOwn(ctx.world.os[host]?.packages ?? {}, packageName);
}

/** Full path of a program: `/usr/bin/ls`. */
export function pathOf(program: Program): string {
  return `${program.directory ?? '/usr/bin'}/${program.name}`;
}

/** Finds the installed program for a command name or full path. */
export function findProgram(shell: Shell, name: string): Program | undefined {
  const baseName = name.slice(name.lastIndexOf('/') + 1);
  const program = shell.runtime.programs.get(baseName);
  if (!program || !isInstalled(shell.runtime.ctx, shell.environment, program)) return undefined;
  const directory = program.directory ?? '/usr/bin';
  const directories = name.includes('/')
    ? directoriesOf(name.slice(0, name.lastIndexOf('/')))
    : directoriesOf(getVariable(shell.environment, 'PATH') ?? DEFAULT_PATH);
  return directories.includes(directory) ? program : undefined;
}
