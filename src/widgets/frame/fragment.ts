/** @deprecated Use `src/widgets/ui/frame/fragment.ts`. */
export {
  type Fields,
  type Fragment,
  formatFragment,
  fragmentTo,
  parseFragment,
  readPart,
  withPart,
} from '../ui/frame/fragment.ts';
