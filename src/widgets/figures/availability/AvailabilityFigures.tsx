/** The figures on outages and availability classes, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { BUDGET } from './budget.tsx';
import { NINES } from './classes.tsx';
import { OFFERS, OUTAGE } from './outages.tsx';

export const FIGURES: Figures = { outage: OUTAGE, offers: OFFERS, nines: NINES, budget: BUDGET };

export default withErrorBoundary(playerOf(FIGURES));
