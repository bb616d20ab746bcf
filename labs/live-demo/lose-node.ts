export { loseNode } from '../../src/compat/demo-steps.ts';
