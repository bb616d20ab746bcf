/** @deprecated Use `src/widgets/ui/frame/page-path.ts`. */
export { pagePath } from '../ui/frame/page-path.ts';
