/** The figures on silence, votes and fencing, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { FENCING } from './fencing.tsx';
import { SHORTCUTS } from './shortcuts.tsx';
import { SILENCE } from './silence.tsx';
import { TWO_NODES, WITH_QDEVICE, WITHOUT_QDEVICE } from './votes.tsx';

export const FIGURES: Figures = {
  silence: SILENCE,
  'two-nodes': TWO_NODES,
  'three-nodes': FENCING,
  'without-qdevice': WITHOUT_QDEVICE,
  qdevice: WITH_QDEVICE,
  shortcuts: SHORTCUTS,
};

export default withErrorBoundary(playerOf(FIGURES));
