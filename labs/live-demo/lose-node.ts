export { loseNode } from '../../src/compat/labs/demo-steps.ts';
