/** The figures on what HA adds, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { MAINTENANCE } from './maintenance.tsx';
import { RESOURCE } from './resource.tsx';
import { RULE } from './rule.tsx';

export const FIGURES: Figures = { resource: RESOURCE, rule: RULE, maintenance: MAINTENANCE };

export default withErrorBoundary(playerOf(FIGURES));
