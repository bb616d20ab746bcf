/** The figures on filling, shrinking and expanding a pool, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { FILLING } from './filling.tsx';
import { GROWING } from './growing.tsx';
import { SHRINKING } from './shrinking.tsx';

export const FIGURES: Figures = { fill: FILLING, shrink: SHRINKING, grow: GROWING };

export default withErrorBoundary(playerOf(FIGURES));
