import type { Context } from '../../kernel/types.ts';
import type { OsWorld } from '../types.ts';
import { localFileSystem } from './filesystem.ts';
import { parentOf } from './paths.ts';

/** Creates a directory and its missing parents on the local disk, like `mkdir -p`. */
export function makeDirectories<W extends OsWorld>(ctx: Context<W>, host: string, path: string): void {
  if (ctx.world.os[host]?.files[path] !== undefined) return;
  makeDirectories(ctx, host, parentOf(path));
  localFileSystem.makeDirectory(ctx, host, path);
}

/** Writes or appends to a file on the local disk, creating missing parent directories. */
export function putFile<W extends OsWorld>(
  ctx: Context<W>,
  host: string,
  path: string,
  text: string,
  append = false,
): void {
  makeDirectories(ctx, host, parentOf(path));
  localFileSystem.write(ctx, host, path, text, append);
}
