/** Checks that a new pool's mount point is valid and unused. */
import { isDirectory, listDirectory, statFile } from '../../files.ts';
import type { Invocation } from '../openzfs/invocation.ts';

export interface MountRequest {
  readonly name: string;
  readonly mountpoint: string | undefined;
  readonly altroot: string | undefined;
}

const NOT_AUTO_MOUNTED = ['none', 'legacy'];

/** Ends the command if the mount point is not an absolute path, or exists and is not an empty directory. */
export function checkMountpoint(call: Invocation, { name, mountpoint, altroot }: MountRequest): void {
  if (altroot !== undefined && !altroot.startsWith('/')) {
    call.fail(`invalid alternate root '${altroot}': must be an absolute path`);
  }
  const target = mountpoint ?? `/${name}`;
  if (NOT_AUTO_MOUNTED.includes(target)) return;
  if (!target.startsWith('/')) {
    call.fail(`invalid mountpoint '${target}': must be an absolute path, 'legacy', or 'none'`);
  }
  const at = { ctx: call.ctx, host: call.host, cwd: '/' };
  const path = altroot === undefined ? target : `${altroot}${target}`;
  if (!statFile(at, path).ok) return;
  if (!isDirectory(at, path))
    call.fail(`mountpoint '${path}' : Not a directory\nuse '-m' option to provide a different default`);
  const names = listDirectory(at, path);
  if (names.ok && names.value.length > 0) {
    call.err(`mountpoint '${path}' exists and is not empty`);
    call.fail("use '-m' option to provide a different default");
  }
}
