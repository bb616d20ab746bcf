/** Keeps what a button has erased in the tab, so that it can be brought back, also after a reload. */
import { isObject, parseJson } from '#course/base/json.ts';
import type { Entries } from '#course/how-to/incident.ts';
import { readSessionStorage, writeSessionStorage } from '#widgets/ui/browser/web-storage.ts';
import { validEntries } from './store.ts';

const KINDS = ['restarted', 'plan.restarted', 'plan.cleared', 'repeated'] as const;

export interface Snapshot {
  /** All entries by their storage keys, and those that counted on the page by their own. */
  readonly stored: Entries;
  readonly shown: Entries;
}

export interface Erasure extends Snapshot {
  /** The key of the message that reports it. */
  readonly kind: (typeof KINDS)[number];
}

const keyOf = (path: string): string => `quorate-kept ${path} erased`;

/** The latest comes last. */
export function readErasures(path: string): readonly Erasure[] {
  const data = parseJson(readSessionStorage(keyOf(path)) ?? '');
  return (Array.isArray(data) ? data : []).filter(isObject).flatMap((one) => {
    const kind = KINDS.find((each) => each === one.kind);
    return kind ? { kind, stored: validEntries(one.stored), shown: validEntries(one.shown) } : [];
  });
}

export function writeErasures(path: string, erasures: readonly Erasure[]): void {
  writeSessionStorage(keyOf(path), erasures.length > 0 ? JSON.stringify(erasures) : undefined);
}
