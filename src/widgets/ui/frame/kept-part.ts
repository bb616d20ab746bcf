/**
 * What somebody did in a widget. The learner record keeps it for the page's plain address, in both languages.
 * Work that continues from a link is kept by the tab, for as long as the address stays the same.
 */

import { ROOT_LANGUAGE } from '../../../i18n/language.ts';
import { rememberByTab, rememberedByTab } from '../browser/browser-memory.ts';
import type { SavedWork } from '../record/ownership.ts';
import { recordStore } from '../record/store.ts';
import { partInAddress, writePart } from './address.ts';
import { type Fields, fragmentTo, type PartReading, parseFragment, readPart } from './fragment.ts';
import { inRootLanguage, pagePath } from './page-path.ts';

interface Kept {
  /** What the address said about the widget. */
  readonly address: string;
  readonly part: PartReading;
}

const NO_ADDRESS = JSON.stringify({ kind: 'absent' });

/** As it was when the page opened: what is kept from then on is for the next time. */
const keptBefore = new Map<string, readonly (Kept | undefined)[]>();

/** The id of a widget's work in the record. `path` is that of its page in either language. */
export function workId(path: string, widget: string): string {
  const root = pagePath(ROOT_LANGUAGE, '');
  return `page:${inRootLanguage(path)
    .slice(root.length)
    .replace(/\/?(index\.html)?$/, '')} ${widget}`;
}

/** Both languages of a page share one entry. */
const nameOf = (widget: string) => `quorate-kept ${inRootLanguage(location.pathname)} ${widget}`;

/** The first release kept a separate entry for the English page. */
const legacyNameOf = (widget: string) => `quorate-kept ${location.pathname} ${widget}`;

const addressOf = (widget: string) => JSON.stringify(partInAddress(widget));

function readTab(widget: string): Kept | undefined {
  const text = rememberedByTab(legacyNameOf(widget)) ?? rememberedByTab(nameOf(widget));
  const [address, fragment] = text?.split('\n') ?? [];
  if (address === undefined || fragment === undefined) return undefined;
  return { address, part: readPart(parseFragment(fragment), widget) };
}

function readRecord(widget: string): Kept | undefined {
  const fields = recordStore.get('runs', workId(location.pathname, widget));
  return fields && { address: NO_ADDRESS, part: { kind: 'fields', fields } };
}

/** What a widget begins with: what was kept, or what the address says. */
export function firstPart(widget: string): PartReading {
  if (!keptBefore.has(widget)) keptBefore.set(widget, [readTab(widget), readRecord(widget)]);
  const kept = keptBefore.get(widget)?.find((one) => one?.address === addressOf(widget));
  return kept?.part ?? partInAddress(widget);
}

/**
 * Keeps what a link would say; undefined: there is nothing to keep.
 * With `isOwn`, work that began with a link replaces the learner's own in the record.
 * Returns false if neither the record nor the tab could keep it.
 */
export function keepPart(widget: string, fields: Fields | undefined, isOwn = false): boolean {
  const isPlain = addressOf(widget) === NO_ADDRESS;
  const isInRecord = (isPlain || isOwn) && recordStore.set('runs', workId(location.pathname, widget), fields);
  const text = fields && `${addressOf(widget)}\n${fragmentTo(widget, fields)}`;
  if (legacyNameOf(widget) !== nameOf(widget)) rememberByTab(legacyNameOf(widget), undefined);
  return rememberByTab(nameOf(widget), isPlain && isInRecord ? undefined : text) || isInRecord;
}

/** A widget's place in the record, which tabs share. `isOwn` is that of `keepPart`. */
export function pageWork(widget: string, isOwn: boolean): SavedWork {
  return {
    key: workId(location.pathname, widget),
    saved: () => readRecord(widget),
    savedAtOpening: () => (keptBefore.has(widget) ? keptBefore.get(widget)?.[1] : readRecord(widget)),
    isShared: () => isOwn || addressOf(widget) === NO_ADDRESS,
    dropTabCopy() {
      for (const name of [nameOf(widget), legacyNameOf(widget)]) rememberByTab(name, undefined);
      writePart(widget, null);
    },
  };
}
