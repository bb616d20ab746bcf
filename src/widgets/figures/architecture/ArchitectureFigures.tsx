/** The figure that compares the three architectures, and the island that plays it. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { COMPARISON, UNTIL_REPAIR } from './comparison.tsx';

export const FIGURES: Figures = {
  comparison: COMPARISON,
  // Released lessons ask for one architecture each.
  'single-node': UNTIL_REPAIR,
  'dual-node': COMPARISON,
  ceph: COMPARISON,
};

export default withErrorBoundary(playerOf(FIGURES));
