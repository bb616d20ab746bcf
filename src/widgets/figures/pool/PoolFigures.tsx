/** The figures on failing disks in a mirror and in a pool, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { MIRROR_FAILURES, NAMED_ZVOL, POOL_FAILURES } from './failures.tsx';

export const FIGURES: Figures = { mirror: MIRROR_FAILURES, pool: POOL_FAILURES, zvol: NAMED_ZVOL };

export default withErrorBoundary(playerOf(FIGURES));
