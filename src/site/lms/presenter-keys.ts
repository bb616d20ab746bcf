/**
 * Gives a deck access to the presenter's name and custom slides in a SCORM package. The deck opens in its own tab,
 * without the launch page that normally provides the learner's storage.
 */
import { browserStorage, type KeyScope, PRESENTER_KEYS, type SimpleStorage } from './learner-storage.ts';

/** Holds the key prefix of the learner who last had the course open in this browser. */
const PREFIX_KEY = 'quorate.lms-presenter';

export function sharePresenterKeys(local: SimpleStorage | undefined, { prefix }: KeyScope): void {
  try {
    local?.setItem(PREFIX_KEY, prefix);
  } catch {
    // Remove the stale prefix, so that the previous learner's slides do not appear.
    local?.removeItem(PREFIX_KEY);
  }
}

/**
 * Wraps a storage so that presenter keys are read from the most recent learner's storage, and all others from
 * `fallback`.
 */
export function withPresenterKeys(fallback: SimpleStorage): SimpleStorage {
  const local = browserStorage('localStorage');
  const prefix = local?.getItem(PREFIX_KEY);
  if (!local || !prefix) return fallback;
  return {
    ...fallback,
    getItem: (key) => (key.startsWith(PRESENTER_KEYS) ? local.getItem(prefix + key) : fallback.getItem(key)),
  };
}
