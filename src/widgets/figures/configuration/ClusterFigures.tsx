/** The figures that introduce a cluster, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { momentAt } from '../../ui/live-figure/time.ts';
import { CONFIGURATION } from './configuration.tsx';
import { JOIN } from './join.tsx';

export const FIGURES: Figures = {
  join: JOIN,
  configuration: CONFIGURATION,
  'one-server': { ...CONFIGURATION, states: [momentAt(0), momentAt(3, { off: 0 })] },
};

export default withErrorBoundary(playerOf(FIGURES));
