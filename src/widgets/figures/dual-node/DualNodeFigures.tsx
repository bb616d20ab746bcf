/** The figures on the parts of a dual-node cluster, and the island that plays them. */
import { type Figures, playerOf, withErrorBoundary } from '../authoring.ts';
import { BOND } from './bond.tsx';
import { NETWORKS } from './networks.tsx';
import { NODES } from './nodes.tsx';
import { POOLS } from './pools.tsx';
import { wiringPlan } from './wiring.tsx';

export const FIGURES: Figures = {
  nodes: NODES,
  pools: POOLS,
  networks: NETWORKS,
  wiring: wiringPlan(),
  bond: BOND,
};

export default withErrorBoundary(playerOf(FIGURES));
