/**
 * Saves the user's work in a widget, in the format of the widget's "part" (its fields in the URL fragment). If the
 * URL has no such part, the work goes to the learner record, shared by both languages. Work that continues from a
 * link goes to session storage, and applies only while the URL stays the same.
 */

import { ROOT_LANGUAGE } from '../../../i18n/language.ts';
import { readSessionStorage, writeSessionStorage } from '../browser/web-storage.ts';
import type { SavedWork } from '../record/ownership.ts';
import { recordStore } from '../record/store.ts';
import { partInAddress, writePart } from './address.ts';
import { type Fields, fragmentTo, type PartReading, parseFragment, readPart } from './fragment.ts';
import { inRootLanguage, pagePath } from './page-path.ts';

interface SavedPart {
  /** The widget's part of the URL when the work was saved, as JSON. */
  readonly address: string;
  readonly part: PartReading;
}

const NO_ADDRESS = JSON.stringify({ kind: 'absent' });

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
const nameOf = (widget: string) => `quorate-kept ${inRootLanguage(location.pathname)} ${widget}`;

/** Returns the key used by the first release, which kept a separate entry for the English page. */
const legacyNameOf = (widget: string) => `quorate-kept ${location.pathname} ${widget}`;

const addressOf = (widget: string) => JSON.stringify(partInAddress(widget));

function readTab(widget: string): SavedPart | undefined {
  const text = readSessionStorage(legacyNameOf(widget)) ?? readSessionStorage(nameOf(widget));
  const [address, fragment] = text?.split('\n') ?? [];
  if (address === undefined || fragment === undefined) return undefined;
  return { address, part: readPart(parseFragment(fragment), widget) };
}

function readRecord(widget: string): SavedPart | undefined {
  const fields = recordStore.get('runs', workId(location.pathname, widget));
  return fields && { address: NO_ADDRESS, part: { kind: 'fields', fields } };
}

/** Returns a widget's initial state: its saved work, or else its part of the URL. */
export function initialPart(widget: string): PartReading {
  if (!savedAtPageLoad.has(widget)) savedAtPageLoad.set(widget, [readTab(widget), readRecord(widget)]);
  const match = savedAtPageLoad.get(widget)?.find((one) => one?.address === addressOf(widget));
  return match?.part ?? partInAddress(widget);
}

/**
 * Saves a widget's link fields, or removes the entry if they are undefined. With `isOwn`, even work that began from a
 * link is saved to the learner record, replacing what was there. Returns false if neither the record nor session
 * storage could save it.
 */
export function savePart(widget: string, fields: Fields | undefined, isOwn = false): boolean {
  const isPlain = addressOf(widget) === NO_ADDRESS;
  const isInRecord = (isPlain || isOwn) && recordStore.set('runs', workId(location.pathname, widget), fields);
  const text = fields && `${addressOf(widget)}\n${fragmentTo(widget, fields)}`;
  if (legacyNameOf(widget) !== nameOf(widget)) writeSessionStorage(legacyNameOf(widget), undefined);
  return writeSessionStorage(nameOf(widget), isPlain && isInRecord ? undefined : text) || isInRecord;
}

/** Describes a widget's entry in the record, which all tabs share. `isOwn` has the same meaning as in `savePart`. */
export function pageWork(widget: string, isOwn: boolean): SavedWork {
  return {
    key: workId(location.pathname, widget),
    saved: () => readRecord(widget),
    savedAtOpening: () =>
      savedAtPageLoad.has(widget) ? savedAtPageLoad.get(widget)?.[1] : readRecord(widget),
    isShared: () => isOwn || addressOf(widget) === NO_ADDRESS,
    dropTabCopy() {
      for (const name of [nameOf(widget), legacyNameOf(widget)]) writeSessionStorage(name, undefined);
      writePart(widget, null);
    },
  };
}
