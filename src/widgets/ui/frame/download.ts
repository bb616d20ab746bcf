/** Downloads code on demand. All failures on a page share one message and one retry. */
import { waitForRetry } from './download-notice.ts';

/** What Chromium, Firefox, Safari and Vite's preloader report when a file does not arrive. */
const NETWORK_ERROR = /dynamically imported module|module script failed|MIME type|Unable to preload/i;

export function isDownloadError(error: unknown): boolean {
  return error instanceof Error && NETWORK_ERROR.test(error.message);
}

/**
 * Wraps a dynamic import. After a network error the promise stays pending until a retry succeeds, so the caller
 * keeps its state and continues where it was. Other errors reject as usual.
 */
export async function download<T>(load: () => Promise<T>, canRetry = isDownloadError): Promise<T> {
  for (let isRepeat = false; ; isRepeat = true) {
    try {
      return await load();
    } catch (error) {
      if (!canRetry(error)) throw error;
      await waitForRetry(isRepeat);
    }
  }
}

/** The same for a data file or a worker, where `load` rejects only if the download has failed. */
export const downloadFile = <T>(load: () => Promise<T>) => download(load, () => true);
