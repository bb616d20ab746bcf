/** @deprecated Use `cacheByTopology` from `src/simulator/kernel/topology-cache.ts`. */
export { cacheByTopology as whileCalm } from './topology-cache.ts';
