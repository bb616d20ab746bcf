import type { Context } from '../../kernel/types.ts';
import type { OsWorld } from '../types.ts';
import { localFileSystem } from './filesystem.ts';
import { parentOf } from './paths.ts';

/** Makes a directory of the local disk and those on its way, where they are not there yet. */
export function makeDirectories<W extends OsWorld>(ctx: Context<W>, host: string, path: string): void {
  if (ctx.world.os[host]?.files[path] !== undefined) return;
  makeDirectories(ctx, host, parentOf(path));
  localFileSystem.makeDirectory(ctx, host, path);
}

/** Writes a file of a daemon on the local disk, and makes the directories on its way; `append` keeps what is there. */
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
