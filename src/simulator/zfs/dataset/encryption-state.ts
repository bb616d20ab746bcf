import type { Dataset, Encryption } from '../dataset-types.ts';
import type { Pool } from '../types.ts';

/** The encryption that a new child of `parent` inherits; undefined if the parent is unencrypted. */
export function inheritedEncryption(pool: Pool, parent: string): Encryption | undefined {
  return pool.content.datasets[parent]?.encryption;
}

/** Whether the dataset is encrypted and its key is not loaded. */
export function isLocked({ encryption }: Pick<Dataset, 'encryption'>): boolean {
  return encryption !== undefined && !encryption.isLoaded;
}
