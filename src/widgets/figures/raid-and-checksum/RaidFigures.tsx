/** The figures on the errors that RAID does and does not notice, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { PROBLEMS } from './problems.tsx';
import { FLIPPED_BIT, READ_ERROR } from './raid.tsx';
import { WRITE_HOLE } from './write-hole.tsx';

export const FIGURES: Figures = {
  'read-error': READ_ERROR,
  'flipped-bit': FLIPPED_BIT,
  'write-hole': WRITE_HOLE,
  ...PROBLEMS,
};

export default withErrorBoundary(playerOf(FIGURES));
