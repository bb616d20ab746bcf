export { ROOT_PASSWORD } from '../../src/compat/labs/demo-steps.ts';
