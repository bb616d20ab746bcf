import type { PathContext } from '../files.ts';
import type { Shell } from './shell.ts';

/** The host, container and working directory against which a shell resolves paths. */
export function pathContextOf(shell: Shell): PathContext {
  const { host, container, cwd } = shell.environment;
  return { ctx: shell.runtime.ctx, host, container, cwd };
}
