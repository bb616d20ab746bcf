/** Marks the texts of an exercise that exist only in another language, so that a screen reader pronounces them right. */

import { fillStrings } from '#course/exercise/bind.ts';
import type { Values } from '#course/exercise/exercise.ts';
import type { ExerciseFile } from '#course/exercise/schema.ts';
import type { Lang } from '#i18n/language.ts';

/** Selects the elements that contain an exercise's texts. */
const TEXT_CONTAINERS = '[data-pane="guide"], .wb-title, .played-paper';

/** Reduces a text to its letters, so that its Markdown source matches its rendered form, even after a step number. */
const lettersOf = (text: string): string => text.replace(/\]\(https:[^)]*\)|\P{L}/gu, '');

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [lettersOf(value)];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** Maps each untranslated text, reduced by `lettersOf`, to its language. */
export function foreignTexts({ texts = {} }: ExerciseFile, lang: Lang, names: Values = {}) {
  const named = fillStrings(texts, names);
  const pageLanguageTexts = new Set(['', ...stringsIn(named[lang])]);
  return new Map(
    Object.entries(named).flatMap(([other, written]) =>
      stringsIn(written).flatMap((text) => (pageLanguageTexts.has(text) ? [] : [[text, other] as const])),
    ),
  );
}

/** Sets `lang` on matching elements recursively. Returns the node's text that remains unmarked. */
function mark(node: Node, foreign: ReadonlyMap<string, string>, pageLang: Lang): string {
  if (!(node instanceof HTMLElement)) return node instanceof Text ? node.data : '';
  const isPageText = node.classList.contains('sr-only');
  const rest = [...node.childNodes].map((child) => mark(child, foreign, pageLang)).join('');
  const lang = isPageText
    ? pageLang
    : (foreign.get(lettersOf(rest)) ?? foreign.get(lettersOf(node.textContent ?? '')));
  if (lang) node.lang = lang;
  else node.removeAttribute('lang');
  return lang ? '' : rest;
}

/**
 * Watches the DOM and marks untranslated texts. The task panes mix these with the page's own texts, and passing a
 * language with each would add cost to every lab. Returns a function that stops watching.
 */
export function markForeignTexts(foreign: ReadonlyMap<string, string>, pageLang: Lang): () => void {
  const markAll = () => {
    for (const place of document.querySelectorAll(TEXT_CONTAINERS)) mark(place, foreign, pageLang);
  };
  const affectsExerciseText = ({ target }: MutationRecord) => {
    const element = target instanceof Element ? target : target.parentElement;
    return element?.closest(TEXT_CONTAINERS) ?? element?.querySelector(TEXT_CONTAINERS);
  };
  const observer = new MutationObserver((changes) => changes.some(affectsExerciseText) && markAll());
  if (foreign.size > 0) {
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    markAll();
  }
  return () => observer.disconnect();
}
