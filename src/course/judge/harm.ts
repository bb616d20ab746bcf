import type { World } from '../exercise/exercise.ts';

/** A harm that the work may have done. It counts unless the start or the sample solution has it too. */
export interface PossibleHarm {
  readonly id: string;
  readonly text: string;
  readonly isMet: (world: World) => boolean;
  readonly losesData?: boolean | undefined;
  /** An additional test on a state of the sample solution that excuses this harm. */
  readonly isExcusedBy?: ((sample: World) => boolean) | undefined;
  /** Ids of other harms that make this one redundant. */
  readonly coveredBy?: readonly string[];
}
