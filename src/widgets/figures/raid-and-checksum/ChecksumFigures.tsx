/** The figures on checksums, self-healing and the scrub, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { DETECT, REPAIR } from './checksum.tsx';
import { SCRUB } from './scrub.tsx';

export const FIGURES: Figures = { detect: DETECT, repair: REPAIR, scrub: SCRUB };

export default withErrorBoundary(playerOf(FIGURES));
