/**
 * Dynamic imports that can be retried after a network error. All failures on a page share one message and one retry.
 */
import { waitForRetry } from './download-notice.ts';

/** The messages that Chromium, Firefox, Safari and Vite's preloader give for a failed download. */
const NETWORK_ERROR = /dynamically imported module|module script failed|MIME type|Unable to preload/i;

export function isDownloadError(error: unknown): boolean {
  return error instanceof Error && NETWORK_ERROR.test(error.message);
}

/**
 * Wraps a dynamic import. After a network error the promise stays pending until a retry succeeds, so the caller
 * keeps its state and continues where it was. Other errors reject as usual.
 */
export async function importWithRetry<T>(load: () => Promise<T>, canRetry = isDownloadError): Promise<T> {
  for (let isRepeat = false; ; isRepeat = true) {
    try {
      return await load();
    } catch (error) {
      if (!canRetry(error)) throw error;
      await waitForRetry(isRepeat);
    }
  }
}

/** Like `importWithRetry`, for a data file or a worker. Every rejection of `load` counts as a failed download. */
export const loadWithRetry = <T>(load: () => Promise<T>) => importWithRetry(load, () => true);
