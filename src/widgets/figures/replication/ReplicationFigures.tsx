/** The figures on what replication loses, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { CRASH, FAILED } from './crashes.tsx';
import { RETURN } from './return.tsx';

export const FIGURES: Figures = { crash: CRASH, 'failed-runs': FAILED, return: RETURN };

export default withErrorBoundary(playerOf(FIGURES));
