/** The figures that introduce Ceph, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { FAILURE } from './failure.tsx';
import { WRITE } from './write.tsx';

export const FIGURES: Figures = { write: WRITE, failure: FAILURE };

export default withErrorBoundary(playerOf(FIGURES));
