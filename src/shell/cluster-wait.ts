/** Makes commands wait before they write to /etc/pve, because such a write hangs while corosync's token is lost. */
import { isBelowMountPoint } from '#simulator/pmxcfs/paths.ts';
import { beginWrite, isWriteHanging } from '#simulator/pmxcfs/token.ts';
import { type PathContext, realPath } from './files.ts';
import type { Resume, ShellContext, Wait } from './types.ts';

/** The maximum wait between two checks. Every event also triggers one, and events are frequent after a token loss. */
const POLL_INTERVAL_MS = 500;

/** Waits until this host's write to /etc/pve can be delivered or is rejected. */
export function* waitForDelivery(ctx: ShellContext, host: string): Generator<Wait, void, Resume> {
  if (!beginWrite(ctx, host)) return;
  while (isWriteHanging(ctx, host)) yield { for: 'event', ms: POLL_INTERVAL_MS };
}

/** Like `waitForDelivery`, for a write to `path`. Returns at once if the path is outside /etc/pve. */
export function* waitForToken(place: PathContext, path: string): Generator<Wait, void, Resume> {
  const real = realPath(place, path);
  if (real.ok && isBelowMountPoint(real.value)) yield* waitForDelivery(place.ctx, place.host);
}

/** Programs that change the files they are given. */
const WRITERS: ReadonlySet<string> = new Set(
  'chmod chown cp ln mkdir mv rm rmdir sed tee touch truncate'.split(' '),
);

/** Waits before a program that changes files, if one of its operands or its working directory is in /etc/pve. */
export function* waitBeforeWriting(
  place: PathContext,
  program: string,
  args: readonly string[],
): Generator<Wait, void, Resume> {
  if (!WRITERS.has(program.slice(program.lastIndexOf('/') + 1))) return;
  const paths = args.filter((word) => !word.startsWith('-'));
  const inCluster = [...paths, place.cwd].find((path) => {
    const real = realPath(place, path);
    return real.ok && isBelowMountPoint(real.value);
  });
  if (inCluster !== undefined) yield* waitForToken(place, inCluster);
}
