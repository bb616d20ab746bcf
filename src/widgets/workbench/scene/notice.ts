/** What a scene has to tell its reader besides the picture, as data: each widget says it in the reader's language. */
import type { ReplayStop } from '../../../course/run/replay.ts';
import type { SavedRunProblem } from '../../../course/run/saved-run.ts';

/** Why a link could not be used. The `bench-` ones: what of the disks or commands that it brings cannot be. */
export type DamagedLink = SavedRunProblem | 'other-scene' | 'bench-version' | 'bench-disks' | 'bench-lines';

export type Notice =
  /** The link or saved run could not be used; the scene began afresh. */
  | { readonly code: 'damaged'; readonly problem: DamagedLink; readonly detail?: string }
  /** Only the first `playedMs` of a saved run were replayed. */
  | ({ readonly code: 'partial'; readonly playedMs: number } & ReplayStop)
  /** A Start is invalid, or a line of its setup failed. */
  | { readonly code: 'setup-failed'; readonly detail: string }
  /** The reader cancelled a setup. */
  | { readonly code: 'cancelled' }
  /** The same inputs have led to another outcome than when the link was made: the rules have changed since. */
  | { readonly code: 'changed' }
  /** A rule of the simulator failed; the scene stopped there. */
  | { readonly code: 'stumbled'; readonly detail: string }
  /** The simulator could not be loaded. */
  | { readonly code: 'not-loaded'; readonly detail: string }
  /** The clock ran without an input for too long. */
  | { readonly code: 'idle' }
  /** "Until something happens" gave up after this much virtual time. */
  | { readonly code: 'nothing-happened'; readonly hours: number };

/** What an error says, whatever was thrown. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
