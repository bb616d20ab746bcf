/** The figures on outages and availability classes, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { BUDGET } from './budget.tsx';
import { NINES } from './classes.tsx';
import { OFFERS, OUTAGE } from './outages.tsx';

export const FIGURES: Figures = { outage: OUTAGE, offers: OFFERS, nines: NINES, budget: BUDGET };

export default withErrorBoundary(playerOf(FIGURES));
