/**
 * Saves the user's work in a widget, in the format of the widget's "part" (its fields in the URL fragment). If the
 * URL has no such part, the work goes to the saved progress, shared by both languages. Work that continues from a
 * link goes to session storage, and applies only while the URL stays the same.
 */

import { ROOT_LANGUAGE } from '#i18n/language.ts';
import { readSessionStorage, writeSessionStorage } from '../browser/web-storage.ts';
import type { SavedWork } from '../progress/ownership.ts';
import { progressStore } from '../progress/store.ts';
import { partInAddress, writePart } from './address.ts';
import { type Fields, fragmentTo, type PartReading, parseFragment, readPart } from './fragment.ts';
import { inRootLanguage, pagePath } from './page-path.ts';

interface SavedPart {
  /** The widget's part of the URL when the work was saved, as JSON. */
  readonly address: string;
  readonly part: PartReading;
}

const ABSENT_PART_JSON = JSON.stringify({ kind: 'absent' });

/** The saved work as it was when the page opened. Later saves apply only to the next page load. */
const savedAtPageLoad = new Map<string, readonly (SavedPart | undefined)[]>();

/** The id of a widget's work in the record. `path` is that of its page in either language. */
export function workId(path: string, widget: string): string {
  const root = pagePath(ROOT_LANGUAGE, '');
  return `page:${inRootLanguage(path)
    .slice(root.length)
    .replace(/\/?(index\.html)?$/, '')} ${widget}`;
}

/** Returns the session storage key of a widget's work. Both languages of a page share it. */
const sessionKeyOf = (widget: string) => `quorate-kept ${inRootLanguage(location.pathname)} ${widget}`;

/** Returns the key used by the first release, which kept a separate entry for the English page. */
const legacySessionKeyOf = (widget: string) => `quorate-kept ${location.pathname} ${widget}`;

const urlPartJson = (widget: string) => JSON.stringify(partInAddress(widget));

function readFromSession(widget: string): SavedPart | undefined {
  const text = readSessionStorage(legacySessionKeyOf(widget)) ?? readSessionStorage(sessionKeyOf(widget));
  const [address, fragment] = text?.split('\n') ?? [];
  if (address === undefined || fragment === undefined) return undefined;
  return { address, part: readPart(parseFragment(fragment), widget) };
}

/** The work on this page's widget that the saved progress holds. */
export const savedFields = (widget: string): Fields | undefined =>
  progressStore.get('runs', workId(location.pathname, widget));

function readRecord(widget: string): SavedPart | undefined {
  const fields = savedFields(widget);
  return fields && { address: ABSENT_PART_JSON, part: { kind: 'fields', fields } };
}

/** Returns a widget's initial state: its saved work, or else its part of the URL. */
export function initialPart(widget: string): PartReading {
  if (!savedAtPageLoad.has(widget))
    savedAtPageLoad.set(widget, [readFromSession(widget), readRecord(widget)]);
  const match = savedAtPageLoad.get(widget)?.find((one) => one?.address === urlPartJson(widget));
  return match?.part ?? partInAddress(widget);
}

/**
 * Saves a widget's link fields, or removes the entry if they are undefined. With `isOwn`, even work that began from a
 * link is saved to the saved progress, replacing what was there. Returns false if neither the record nor session
 * storage could save it.
 */
export function savePart(widget: string, fields: Fields | undefined, isOwn = false): boolean {
  const hasNoUrlPart = urlPartJson(widget) === ABSENT_PART_JSON;
  const isInProgress =
    (hasNoUrlPart || isOwn) && progressStore.set('runs', workId(location.pathname, widget), fields);
  const text = fields && `${urlPartJson(widget)}\n${fragmentTo(widget, fields)}`;
  if (legacySessionKeyOf(widget) !== sessionKeyOf(widget))
    writeSessionStorage(legacySessionKeyOf(widget), undefined);
  return (
    writeSessionStorage(sessionKeyOf(widget), hasNoUrlPart && isInProgress ? undefined : text) || isInProgress
  );
}

/** Describes a widget's entry in the record, which all tabs share. `isOwn` has the same meaning as in `savePart`. */
export function pageWork(widget: string, isOwn: boolean): SavedWork {
  return {
    key: workId(location.pathname, widget),
    saved: () => readRecord(widget),
    savedAtOpening: () =>
      savedAtPageLoad.has(widget) ? savedAtPageLoad.get(widget)?.[1] : readRecord(widget),
    isShared: () => isOwn || urlPartJson(widget) === ABSENT_PART_JSON,
    dropTabCopy() {
      for (const name of [sessionKeyOf(widget), legacySessionKeyOf(widget)])
        writeSessionStorage(name, undefined);
      writePart(widget, null);
    },
  };
}
