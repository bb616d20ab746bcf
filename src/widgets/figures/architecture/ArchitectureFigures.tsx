/** The figure that compares the three architectures, and the island that plays it. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { aloneFigure } from './alone.tsx';
import { COMPARISON } from './comparison.tsx';
import { OUTCOMES } from './outcomes.ts';

export const FIGURES: Figures = {
  comparison: COMPARISON,
  ...Object.fromEntries(OUTCOMES.map((outcome) => [outcome.architecture, aloneFigure(outcome)])),
};

export default withErrorBoundary(playerOf(FIGURES));
