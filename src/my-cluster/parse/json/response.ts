/** One API response, as passed to the reader for its path. */
import type { Context } from '../context.ts';
import type { Row } from './document.ts';

export interface ApiResponse {
  readonly context: Context;
  readonly line: number;
  readonly rows: readonly Row[];
  /** The node in the path; without a path, that of the prompt. */
  readonly node?: string;
  /** The path below `/nodes/NODE`, or the whole one. Empty without a command. */
  readonly path: string;
  /** The value of `--type`. */
  readonly type?: string;
  /** Nothing was filtered or cut off. */
  readonly isWhole: boolean;
}

export function numberIn(row: Row, key: string): number | undefined {
  const value = Number(row.get(key) || Number.NaN);
  return Number.isFinite(value) && value >= 0 ? value : undefined;
}
