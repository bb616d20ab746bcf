/** The figures on a failover, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { PHASES } from './phases.tsx';
import { TIMERS } from './timers.tsx';

export const FIGURES: Figures = { phases: PHASES, timers: TIMERS };

export default withErrorBoundary(playerOf(FIGURES));
