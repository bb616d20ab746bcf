/** The figures on filling, shrinking and expanding a pool, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { FILLING } from './filling.tsx';
import { GROWING } from './growing.tsx';
import { SHRINKING } from './shrinking.tsx';

export const FIGURES: Figures = { fill: FILLING, shrink: SHRINKING, grow: GROWING };

export default withErrorBoundary(playerOf(FIGURES));
