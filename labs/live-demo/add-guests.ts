export { addGuests } from '../../src/compat/demo-steps.ts';
