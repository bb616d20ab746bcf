/** The figures on live migration, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { FAST_MIGRATION, ROUND_STATES } from './migration.tsx';
import { MOVE } from './move.tsx';
import { NETWORK } from './network.tsx';

export const FIGURES: Figures = {
  move: MOVE,
  copy: FAST_MIGRATION,
  rounds: { ...FAST_MIGRATION, states: ROUND_STATES },
  network: NETWORK,
};

export default withErrorBoundary(playerOf(FIGURES));
