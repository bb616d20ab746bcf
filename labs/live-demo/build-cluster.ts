export { buildCluster } from '../../src/compat/demo-steps.ts';
