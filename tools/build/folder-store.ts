import { createHash } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { ResultStore } from '#course/base/build-results.ts';

/** A store with one file per result, which several processes can use at once. */
export function folderStore(folder: string): ResultStore {
  const fileOf = (key: string): string => join(folder, createHash('sha256').update(key).digest('hex'));
  return {
    read(key) {
      const file = fileOf(key);
      return existsSync(file) ? { value: deserialize(readFileSync(file)) } : undefined;
    },
    write(key, value) {
      // The other process must never see half a file.
      const partial = join(folder, `partial-${process.pid}`);
      writeFileSync(partial, serialize(value));
      renameSync(partial, fileOf(key));
    },
  };
}
