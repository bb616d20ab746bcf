export { addWitness } from '../../src/compat/demo-steps.ts';
