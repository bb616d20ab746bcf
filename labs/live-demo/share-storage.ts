export { CREATE_POOL, shareStorage } from '../../src/compat/demo-steps.ts';
