export { areHome, isBack } from '../../src/compat/labs/demo-steps.ts';
