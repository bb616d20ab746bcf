/** @deprecated Use `src/course/web-interface/labels.ts`. */
export type { LabelText } from '../web-interface/labels.ts';
