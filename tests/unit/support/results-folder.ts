/** Vitest's global setup: creates the folder in which the processes of one run share results (`share-results.ts`). */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export default function setup(): (() => void) | undefined {
  // Each project calls this.
  if (process.env.QUORATE_TEST_RESULTS) return undefined;
  const folder = mkdtempSync(join(tmpdir(), 'quorate-results-'));
  process.env.QUORATE_TEST_RESULTS = folder;
  return () => rmSync(folder, { recursive: true });
}
