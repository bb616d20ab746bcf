export { areHome, isBack } from '../../src/compat/demo-steps.ts';
