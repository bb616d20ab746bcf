/** The figure that compares the three architectures, and the island that plays it. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { aloneFigure } from './alone.tsx';
import { COMPARISON } from './comparison.tsx';
import { OUTCOMES } from './outcomes.ts';

export const FIGURES: Figures = {
  comparison: COMPARISON,
  ...Object.fromEntries(OUTCOMES.map((outcome) => [outcome.architecture, aloneFigure(outcome)])),
};

export default withErrorBoundary(playerOf(FIGURES));
