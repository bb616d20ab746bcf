/** The part of the pictures that reads a World. Loaded together with the simulator. */
export { faultActions } from './actions.ts';
export { clusterView } from './cluster.ts';
export { poolView } from './pools.ts';
