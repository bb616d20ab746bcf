/** A dataset, snapshot or bookmark, resolved from its name. */
import type { Bookmark, Dataset, Snapshot } from '../dataset-types.ts';
import type { Pool } from '../types.ts';

export type DatasetHandle = {
  readonly name: string;
  readonly pool: Pool;
  /** The dataset itself, or the one that the snapshot or bookmark belongs to. */
  readonly dataset: Dataset;
} & (
  | { readonly type: 'filesystem' | 'volume' }
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot }
  | { readonly type: 'bookmark'; readonly bookmark: Bookmark }
);

/** The name without its `@snapshot` or `#bookmark` part. */
export function datasetNameOf({ name }: Pick<DatasetHandle, 'name'>): string {
  return name.split(/[@#]/, 1)[0] ?? '';
}
