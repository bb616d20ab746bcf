export { CREATE_POOL, shareStorage } from '../../src/compat/labs/demo-steps.ts';
