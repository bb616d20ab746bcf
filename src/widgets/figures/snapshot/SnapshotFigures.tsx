/** The figures on copy-on-write, snapshots and `zfs send`, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { COPY_ON_WRITE, SNAPSHOT } from './pointers.tsx';
import { SENDING } from './sending.tsx';

export const FIGURES: Figures = { write: COPY_ON_WRITE, snapshot: SNAPSHOT, send: SENDING };

export default withErrorBoundary(playerOf(FIGURES));
