/** Migrates data that earlier SCORM packages stored under their path, which changes with each upload. */

import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import { summarize } from '#course/progress/summary.ts';
import { PROGRESS_KEY_PREFIX } from '#widgets/ui/browser/storage-keys.ts';
import { type KeyScope, keysOf, type ListableStorage, scopedKey } from './learner-storage.ts';
import { moodleActivity } from './placement.ts';

interface OldRecord {
  readonly root: string;
  readonly text: string;
  /** The package that wrote the record, if that can be determined. */
  readonly owner: 'this' | 'other' | 'unknown';
}

function oldRecords(local: ListableStorage, scope: KeyScope, suspendData: string): readonly OldRecord[] {
  const activity = moodleActivity(scope.root);
  return keysOf(local, `${scope.prefix}${PROGRESS_KEY_PREFIX}/`).map((rest) => {
    const root = `/${rest}`;
    const text = local.getItem(scope.prefix + PROGRESS_KEY_PREFIX + root) ?? '';
    if (root === scope.root) return { root, text, owner: 'this' };
    if (activity && moodleActivity(root))
      return { root, text, owner: moodleActivity(root) === activity ? 'this' : 'other' };
    const parsed = parseProgress(text);
    const isReported = parsed.kind === 'found' && summarize(parsed.record) === suspendData;
    return { root, text, owner: isReported && suspendData !== '{}' ? 'this' : 'unknown' };
  });
}

/** Moves the other keys that contain the path: work in this tab, and the backup of an unreadable record. */
function renameKeys(storage: ListableStorage, scope: KeyScope, root: string): void {
  for (const key of keysOf(storage, scope.prefix)) {
    const target = scopedKey({ ...scope, root }, key);
    if (
      key.startsWith(PROGRESS_KEY_PREFIX) ||
      target === scope.prefix + key ||
      storage.getItem(target) !== null
    )
      continue;
    storage.setItem(target, storage.getItem(scope.prefix + key) ?? '');
    storage.removeItem(scope.prefix + key);
  }
}

/** Merges an old record into the package's own. Returns undefined if either is unreadable, so that both stay. */
function mergeProgress(own: string | null, old: string): string | undefined {
  // Pass the old text on unparsed, so that the record store can back it up and report it if it is damaged.
  if (own === null) return old;
  const [into, from] = [parseProgress(own), parseProgress(old)];
  if (into.kind !== 'found' || from.kind !== 'found') return undefined;
  return formatProgress(withImported(into.record, from.record));
}

/**
 * Migrates the learner's old records to this package's key. Records of this package are moved. If there are none,
 * records of unknown origin are copied, each by one package only, and only if `suspendData` shows that the learner
 * used an old package here. Throws when storage is full, and leaves the remaining keys for the next launch.
 */
export function migrateOldKeys(
  local: ListableStorage,
  session: ListableStorage | undefined,
  scope: KeyScope,
  suspendData: string,
): void {
  const key = scopedKey(scope, PROGRESS_KEY_PREFIX + scope.root);
  // After the first launch, the suspend data no longer comes from an old record.
  const isFirstLaunch = local.getItem(key) === null;
  const all = oldRecords(local, scope, isFirstLaunch ? suspendData : '');
  const takesUnknown = isFirstLaunch && suspendData !== '' && all.every(({ owner }) => owner !== 'this');
  for (const { root, text, owner } of all) {
    const oldKey = scope.prefix + PROGRESS_KEY_PREFIX + root;
    const copiedKey = `${scope.prefix}quorate.copied ${JSON.stringify(root)}`;
    const copiedBy = local.getItem(copiedKey);
    // Taking a record twice would bring back what the learner has deleted since.
    const isDue =
      owner === 'this' ? copiedBy !== scope.packageId : owner === 'unknown' && takesUnknown && !copiedBy;
    const next = isDue ? mergeProgress(local.getItem(key), text) : undefined;
    if (next === undefined) continue;
    moveRecord(local, oldKey, key, next);
    if (session) renameKeys(session, scope, root);
    if (owner === 'this') renameKeys(local, scope, root);
    else {
      // Keep the old record, because the package that owns it may still migrate it.
      local.setItem(copiedKey, scope.packageId);
      local.setItem(oldKey, text);
    }
  }
}

/**
 * Moves a record to a new key, restoring it on failure. The old key is removed first, because storage may have no
 * space for both.
 */
function moveRecord(local: ListableStorage, oldKey: string, key: string, text: string): void {
  const oldText = local.getItem(oldKey) ?? '';
  local.removeItem(oldKey);
  try {
    local.setItem(key, text);
  } catch (error) {
    local.setItem(oldKey, oldText);
    throw error;
  }
}
