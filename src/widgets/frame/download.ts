/** @deprecated Use `importWithRetry` from `src/widgets/ui/frame/import-with-retry.ts`. */
export { importWithRetry as download } from '../ui/frame/import-with-retry.ts';
