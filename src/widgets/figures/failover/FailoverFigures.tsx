/** The figures on a failover, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { RETURN } from '../replication/return.tsx';
import { MASTER } from './master.tsx';
import { PHASES } from './phases.tsx';
import { TIMERS } from './timers.tsx';

/** `return` is the released name of a figure that now continues those on replication. */
export const FIGURES: Figures = { phases: PHASES, timers: TIMERS, return: RETURN, master: MASTER };

export default withErrorBoundary(playerOf(FIGURES));
