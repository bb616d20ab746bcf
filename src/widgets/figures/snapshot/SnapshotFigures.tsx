/** The figures on copy-on-write, snapshots and `zfs send`, and the island that plays them. */
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import type { Figures } from '../../ui/live-figure/figure.ts';
import { playerOf } from '../../ui/live-figure/LiveFigure.tsx';
import { COPY_ON_WRITE, SNAPSHOT } from './pointers.tsx';
import { SENDING } from './sending.tsx';

export const FIGURES: Figures = { write: COPY_ON_WRITE, snapshot: SNAPSHOT, send: SENDING };

export default withErrorBoundary(playerOf(FIGURES));
