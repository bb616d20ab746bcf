/** The figures on checksums, self-healing and the scrub, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { DETECT, REPAIR } from './checksum.tsx';
import { SCRUB } from './scrub.tsx';

export const FIGURES: Figures = { detect: DETECT, repair: REPAIR, scrub: SCRUB };

export default withErrorBoundary(playerOf(FIGURES));
