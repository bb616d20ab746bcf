/** @deprecated Use `memoize` and `intern` from `src/simulator/kernel/memoize.ts`. */
export { type Remembering, remembering } from '../../compat/remembering.ts';
export { intern as sameText } from './memoize.ts';
