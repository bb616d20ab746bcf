/** The figures on what replication loses, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { CRASH, FAILED, RUNS } from './crashes.tsx';
import { RETURN } from './return.tsx';

export const FIGURES: Figures = { runs: RUNS, crash: CRASH, 'failed-runs': FAILED, return: RETURN };

export default withErrorBoundary(playerOf(FIGURES));
