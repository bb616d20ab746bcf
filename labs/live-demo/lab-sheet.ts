export { ROOT_PASSWORD } from '../../src/compat/demo-steps.ts';
