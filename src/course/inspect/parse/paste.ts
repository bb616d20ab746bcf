/** @deprecated Use `src/my-cluster/parse/paste.ts`. */
export type { Format, Paste } from '../../../my-cluster/parse/paste.ts';
