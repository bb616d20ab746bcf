/**
 * The status and error notices of a scene (a page's running simulation), as data. Widgets format them in the reader's
 * language.
 */
import type { ReplayStop } from '#course/run/replay.ts';
import type { SavedRunProblem } from '#course/run/saved-run.ts';

/** The reason why a link could not be used. The `bench-` codes mean invalid ZFS sandbox settings or commands. */
export type DamagedLink =
  SavedRunProblem | 'other-scene' | 'settings' | `bench-${'version' | 'disks' | 'lines'}`;

export type Notice =
  /** The link or saved run could not be used; the scene began afresh. */
  | { readonly code: 'damaged'; readonly problem: DamagedLink; readonly detail?: string }
  /** Only the first `playedMs` of a saved run were replayed. */
  | ({ readonly code: 'partial'; readonly playedMs: number } & ReplayStop)
  /** A Start is invalid, or a line of its setup failed. */
  | { readonly code: 'setup-failed'; readonly detail: string }
  /** The reader cancelled a setup. */
  | { readonly code: 'cancelled' }
  /** The replay's outcome differs from the one in the link, because the simulator has changed since. */
  | { readonly code: 'changed' }
  /** The simulator threw an exception, and the scene stopped. */
  | { readonly code: 'crashed'; readonly detail: string }
  /** The simulator could not be loaded. */
  | { readonly code: 'not-loaded'; readonly detail: string }
  /** The clock was paused because there had been no input for too long. */
  | { readonly code: 'idle' }
  /** "Skip to next event" gave up after this much virtual time. */
  | { readonly code: 'nothing-happened'; readonly hours: number };

/** Whether a saved run holds intact work that was not opened. Garbled text does not. */
export function leavesWorkOut(notice: Notice | undefined): boolean {
  if (notice?.code !== 'damaged') return notice?.code === 'partial';
  return (
    notice.problem.startsWith('limit-') || notice.problem === 'newer-format' || notice.problem === 'bad-start'
  );
}

/** Returns the message of any thrown value. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
