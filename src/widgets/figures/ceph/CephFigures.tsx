/** The figures that introduce Ceph, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { FAILURE } from './failure.tsx';
import { WRITE } from './write.tsx';

export const FIGURES: Figures = { write: WRITE, failure: FAILURE };

export default withErrorBoundary(playerOf(FIGURES));
