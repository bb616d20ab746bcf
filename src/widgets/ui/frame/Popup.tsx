/** The popover used by every menu. Escape, or a click or focus outside, closes it. */
import type { HTMLAttributes } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import './menu.css';

interface Props extends Omit<HTMLAttributes<HTMLDivElement>, 'ref'> {
  /** The control that opened the popup. It gets the focus back after Escape. */
  readonly anchor: HTMLElement;
  /** The element that the popup must not cover. Defaults to the anchor. */
  readonly beside?: HTMLElement;
  readonly onClose: () => void;
}

const MARGIN_PX = 6;
const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

function positionPopup(popup: HTMLElement, anchor: HTMLElement, beside: HTMLElement): void {
  const box = beside.getBoundingClientRect();
  // A popover does not inherit the transform that scales a slide.
  const scale = box.width / beside.offsetWidth;
  popup.style.scale = Math.abs(scale - 1) > 0.03 ? scale.toFixed(2) : '';
  const { width, height } = popup.getBoundingClientRect();
  const lowest = innerHeight - height - MARGIN_PX;
  const top = [box.bottom + MARGIN_PX, box.top - height - MARGIN_PX].find((y) => y >= 0 && y <= lowest);
  const rightmost = document.documentElement.clientWidth - width - MARGIN_PX;
  popup.style.top = `${Math.max(0, top ?? lowest)}px`;
  popup.style.left = `${Math.max(MARGIN_PX, Math.min(anchor.getBoundingClientRect().left, rightmost))}px`;
}

/** Moves the focus with the arrow keys, Home and End, unless a form field has it. */
function moveFocus(popup: HTMLElement, event: KeyboardEvent): void {
  const items = [...popup.querySelectorAll<HTMLElement>('button:enabled, a[href], summary')];
  const current = items.findIndex((item) => item.matches(':focus'));
  const step = STEPS[event.key];
  const next = step === undefined ? { Home: 0, End: -1 }[event.key] : (current + step) % items.length;
  if (next === undefined || popup.querySelector(':is(input, select, textarea):focus')) return;
  event.preventDefault();
  items.at(next)?.focus();
}

export function Popup({ anchor, beside = anchor, onClose, class: extra = '', ...attributes }: Props) {
  const ref = useRef<HTMLDivElement>(null);
  const isMenu = attributes.role === 'menu';
  useLayoutEffect(() => {
    const popup = ref.current;
    if (!popup) return undefined;
    const position = (): void => positionPopup(popup, anchor, beside);
    popup.showPopover();
    position();
    if (isMenu) popup.querySelector('button')?.focus({ preventScroll: true });
    const closeIfOutside = (event: Event): void => {
      if (!event.composedPath().some((target) => target === popup || target === anchor)) onClose();
    };
    const onKey = (event: KeyboardEvent): void => {
      // The slide deck and dialogs listen for the same keys.
      event.stopPropagation();
      if (event.key === 'Escape') event.preventDefault();
      if (event.key === 'Escape' || (isMenu && event.key === 'Tab')) {
        anchor.focus({ preventScroll: true });
        onClose();
      } else moveFocus(popup, event);
    };
    const listeners = new AbortController();
    const options = { signal: listeners.signal, capture: true };
    for (const type of ['pointerdown', 'focusin']) addEventListener(type, closeIfOutside, options);
    for (const type of ['scroll', 'resize']) addEventListener(type, position, options);
    for (const element of [popup, anchor]) element.addEventListener('keydown', onKey, listeners);
    const observer = new ResizeObserver(position);
    observer.observe(popup);
    return () => {
      listeners.abort();
      observer.disconnect();
    };
  }, [anchor]);
  return <div ref={ref} class={`menu-items ${extra}`} popover="manual" {...attributes} />;
}
