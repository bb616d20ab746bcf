/** The figures on a failover, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { MASTER } from './master.tsx';
import { PHASES, SHORT_LOCK } from './phases.tsx';
import { RETURN } from './return.tsx';

export const FIGURES: Figures = { phases: PHASES, timers: SHORT_LOCK, return: RETURN, master: MASTER };

export default withErrorBoundary(playerOf(FIGURES));
