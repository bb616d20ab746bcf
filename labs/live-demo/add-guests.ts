export { addGuests } from '../../src/compat/labs/demo-steps.ts';
