/** @deprecated Use `src/my-cluster/parse/context.ts`. */
export { addFlaw, markRead, type Reader } from '../../../my-cluster/parse/context.ts';
