/**
 * Gives a deck access to the presenter's name and custom slides in a SCORM package. The deck opens in its own tab,
 * without the launch page that knows the learner, so the page that opens it says whose it is. A deck from a bookmark
 * or the history gets nobody's data, because anyone may be using the browser by then.
 */
import { isObject, parseJson } from '#course/base/json.ts';
import { PRESENTER_KEYS, type SimpleStorage } from './learner-storage.ts';

/** In `localStorage`, this key holds the `Presenter`. In a deck's tab, it holds the key prefix of the deck's owner. */
const KEY = 'quorate.lms-presenter';

/** Long enough to choose from a link's context menu and to load the deck over a slow connection. */
const OPENING_LIMIT_MS = 60_000;

interface Presenter {
  /** The key prefix of the learner who last launched the course or opened a deck. */
  readonly prefix: string;
  /** When they asked for each deck that has not loaded yet. */
  readonly openings: readonly number[];
}

function readPresenter(local: SimpleStorage): Presenter | undefined {
  const stored = parseJson(local.getItem(KEY) ?? '');
  if (!isObject(stored) || typeof stored.prefix !== 'string' || !Array.isArray(stored.openings))
    return undefined;
  const openings = stored.openings.filter((at: number) => Math.abs(Date.now() - at) < OPENING_LIMIT_MS);
  return { prefix: stored.prefix, openings };
}

function writePresenter(local: SimpleStorage, presenter: Presenter): void {
  try {
    local.setItem(KEY, JSON.stringify(presenter));
  } catch {
    // Storage is full. The entry must not go on naming the previous learner.
    local.removeItem(KEY);
  }
}

export const isDeckPath = (path: string) => /\/presenter\/(deck|modules|webinar)\/(index\.html)?$/.test(path);

/** Ends the access of other learners' decks. */
export function noteLaunch(local: SimpleStorage, prefix: string): void {
  writePresenter(local, { prefix, openings: [] });
}

/** Gives the next deck that loads to this learner. */
export function noteOpening(local: SimpleStorage, prefix: string): void {
  const last = readPresenter(local);
  writePresenter(local, {
    prefix,
    openings: [...(last?.prefix === prefix ? last.openings : []), Date.now()],
  });
}

/** Returns the key prefix of the learner who opened the deck in this tab, unless another one has come since. */
export function claimDeck(local: SimpleStorage, tab: SimpleStorage): string | undefined {
  const last = readPresenter(local);
  const owner = tab.getItem(KEY);
  if (owner !== null) return !last || last.prefix === owner ? owner : undefined;
  if (!last || last.openings.length === 0) return undefined;
  writePresenter(local, { ...last, openings: last.openings.slice(1) });
  tab.setItem(KEY, last.prefix);
  return last.prefix;
}

/** Wraps a storage so that presenter keys are read from a learner's storage, and all others from `fallback`. */
export function withPresenterKeys(
  fallback: SimpleStorage,
  local: SimpleStorage,
  prefix: string,
): SimpleStorage {
  return {
    ...fallback,
    getItem: (key) => (key.startsWith(PRESENTER_KEYS) ? local.getItem(prefix + key) : fallback.getItem(key)),
  };
}
