/** @deprecated Use `src/widgets/ui/record/store.ts`. */
export { recordStore } from '../ui/record/store.ts';
