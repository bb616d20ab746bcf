/** A small, inert picture of a slide. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Wording } from './custom/deck.ts';
import type { Fit } from './custom/FittedBody.tsx';
import { keepWordsFitted, reword } from './custom/wording.ts';
import { prefixIds } from './prefix-ids.ts';
import './thumbnail.css';

const SHEET_WIDTH = 1280;
let copies = 0;

/** Clones a slide's content. The clone does not hydrate, and its ids and radio groups are prefixed to avoid clashes. */
function copyOfSheet(slideId: string): Element | undefined {
  const sheet = document.getElementById(slideId)?.querySelector('.slide-sheet');
  if (!sheet) return undefined;
  // Custom elements are not upgraded in a document without a window.
  const copy = document.implementation.createHTMLDocument().importNode(sheet, true);
  for (const island of copy.querySelectorAll('astro-island')) {
    const plain = Object.assign(copy.ownerDocument.createElement('div'), { className: 'thumb-island' });
    plain.append(...island.childNodes);
    island.replaceWith(plain);
  }
  for (const element of copy.querySelectorAll('script, noscript, [data-workbench]')) element.remove();
  for (const element of copy.querySelectorAll('[data-unrevealed]'))
    element.removeAttribute('data-unrevealed');
  prefixIds(copy, `copy${++copies}-`);
  return copy;
}

interface Props {
  /** The id of the slide on this page to copy. Without it, `children` is shown instead. */
  readonly slideId?: string;
  /** The presenter's words for the copy. */
  readonly wording?: Wording | undefined;
  readonly onFit?: ((fit: Fit) => void) | undefined;
  readonly children?: ComponentChildren;
}

export function Thumbnail({ slideId, wording, onFit, children }: Props) {
  const box = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return undefined;
    const resizes = new ResizeObserver(() =>
      element.style.setProperty('--thumb-scale', String(element.clientWidth / SHEET_WIDTH)),
    );
    const appearances = new IntersectionObserver((entries) => {
      if (!slideId || !entries.some(({ isIntersecting }) => isIntersecting)) return;
      appearances.disconnect();
      const copy = copyOfSheet(slideId);
      element.replaceChildren(copy ?? '');
      if (!copy) return;
      if (wording) reword(copy, wording);
      keepWordsFitted(copy, onFit);
    });
    resizes.observe(element);
    appearances.observe(element);
    return () => {
      resizes.disconnect();
      appearances.disconnect();
    };
  }, [slideId, wording]);
  return (
    <span class="thumb" ref={box} inert aria-hidden="true">
      {children}
    </span>
  );
}
