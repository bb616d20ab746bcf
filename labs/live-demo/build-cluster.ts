export { buildCluster } from '../../src/compat/labs/demo-steps.ts';
