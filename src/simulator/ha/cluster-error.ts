import { memoize } from '../kernel/memoize.ts';

/** A read or write of the cluster file system that failed, with the reason the file system gave. */
export class ClusterFileError extends Error {
  override readonly name = 'ClusterFileError';
}

/**
 * Returns a cached error for each reason. Daemons without quorum hit one every round, and its stack trace is never
 * read.
 */
export const clusterFileError = memoize((reason: string) => new ClusterFileError(reason));

/**
 * The message of a `ClusterFileError`, for a log line.
 * @throws any other error, since that indicates a bug
 */
export function accessFailure(error: unknown): string {
  if (error instanceof ClusterFileError) return error.message;
  throw error;
}
