/** The figures that introduce a cluster, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { BRIDGE, CONFIGURATION } from './configuration.tsx';
import { JOIN } from './join.tsx';
import { ONE_SERVER } from './one-server.tsx';

export const FIGURES: Figures = {
  join: JOIN,
  configuration: CONFIGURATION,
  bridge: BRIDGE,
  'one-server': ONE_SERVER,
};

export default withErrorBoundary(playerOf(FIGURES));
