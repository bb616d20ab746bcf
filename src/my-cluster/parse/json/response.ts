/** One API response, as passed to the reader for its path. */
import type { Context } from '../context.ts';
import type { Row } from './document.ts';

export interface ApiResponse {
  readonly context: Context;
  readonly line: number;
  readonly rows: readonly Row[];
  /** The node that the response is about: the one in the request's path, or else the prompt's host. */
  readonly node?: string;
  /** The request's path, without any `/nodes/NODE` prefix. Empty if the command was not pasted. */
  readonly path: string;
  /** The value of `--type`. */
  readonly type?: string;
  /** Whether the response is complete: neither filtered nor cut off. */
  readonly isWhole: boolean;
}

export function numberIn(row: Row, key: string): number | undefined {
  const value = Number(row.get(key) || Number.NaN);
  return Number.isFinite(value) && value >= 0 ? value : undefined;
}
