/** @deprecated Use `importWithRetry` from `src/widgets/ui/frame/import-with-retry.ts`. */
export { importWithRetry as download } from './import-with-retry.ts';
