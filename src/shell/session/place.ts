import type { Place } from '../files.ts';
import type { Shell } from './shell.ts';

/** The host, container and working directory against which a shell resolves paths. */
export function placeOf(shell: Shell): Place {
  const { host, container, cwd } = shell.environment;
  return { ctx: shell.machine.ctx, host, container, cwd };
}
