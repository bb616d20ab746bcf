/**
 * Entry point of the picture model, which derives the cluster picture from a World. Loaded together with the
 * simulator. `pools.ts` is loaded separately, because the landing page has no pool picture.
 */
export { faultActions } from './actions.ts';
export { clusterView } from './cluster.ts';
