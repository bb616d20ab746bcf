/**
 * Entry point of the picture model, which derives the cluster and pool pictures from a World. Loaded together with
 * the simulator.
 */
export { faultActions } from './actions.ts';
export { clusterView } from './cluster.ts';
export { poolView } from './pools.ts';
