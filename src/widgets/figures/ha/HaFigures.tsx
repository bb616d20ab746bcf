/** The figures on what HA adds, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { MAINTENANCE } from './maintenance.tsx';
import { RESOURCE } from './resource.tsx';
import { RULE } from './rule.tsx';

export const FIGURES: Figures = { resource: RESOURCE, rule: RULE, maintenance: MAINTENANCE };

export default withErrorBoundary(playerOf(FIGURES));
