/** @deprecated Use `syncProgram` from `src/shell/sync-program.ts`. */
export { syncProgram as immediate } from './sync-program.ts';
