import type { World } from '../exercise/exercise.ts';

/** A harm that the work may have done. It counts unless the start or the sample solution has it too. */
export interface PossibleHarm {
  readonly id: string;
  readonly text: string;
  readonly isMet: (world: World) => boolean;
  readonly losesData?: boolean | undefined;
  /** Another state of the sample solution that excuses it. */
  readonly isExcusedBy?: ((sample: World) => boolean) | undefined;
  /** It is left out if a harm with one of these ids says the same. */
  readonly coveredBy?: readonly string[];
}
