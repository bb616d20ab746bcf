/** The figures on failing disks in a mirror and in a pool, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { MIRROR_FAILURES, NAMED_ZVOL, POOL_FAILURES } from './failures.tsx';

export const FIGURES: Figures = { mirror: MIRROR_FAILURES, pool: POOL_FAILURES, zvol: NAMED_ZVOL };

export default withErrorBoundary(playerOf(FIGURES));
