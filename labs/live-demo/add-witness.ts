export { addWitness } from '../../src/compat/labs/demo-steps.ts';
