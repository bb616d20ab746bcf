/** @deprecated Use `src/widgets/ui/frame/LinkedFrame.tsx`, and pass `stage` as its children. */
export { LinkedFrame } from '../../compat/widgets/LinkedFrame.tsx';
