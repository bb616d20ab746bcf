/** The faults and repairs of one part. Opens outside the drawing where there is room, and closes on a choice. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Sign } from './Part.tsx';
import type { FaultAction, Item } from './view.ts';

export interface OpenMenu {
  readonly item: Item;
  readonly anchor: HTMLElement;
  readonly actions: readonly FaultAction[];
}

interface Props extends OpenMenu {
  readonly emptyText: string;
  onChoose(action: FaultAction): void;
  onClose(): void;
}

const MARGIN_PX = 6;
const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

function place(menu: HTMLElement, anchor: HTMLElement): void {
  const picture = anchor.closest<HTMLElement>('.pic-diagram, .pic-vdev') ?? anchor;
  const drawing = picture.getBoundingClientRect();
  // A popover does not inherit the transform that scales a slide.
  menu.style.scale = (drawing.width / picture.offsetWidth).toFixed(2);
  const { width, height } = menu.getBoundingClientRect();
  const { clientWidth } = document.documentElement;
  const lowest = innerHeight - height - MARGIN_PX;
  const top = [drawing.bottom + MARGIN_PX, drawing.top - height - MARGIN_PX].find(
    (y) => y >= 0 && y <= lowest,
  );
  const left = Math.min(anchor.getBoundingClientRect().left, clientWidth - width - MARGIN_PX);
  menu.style.top = `${Math.max(0, top ?? lowest)}px`;
  menu.style.left = `${Math.max(MARGIN_PX, left)}px`;
}

export function FaultMenu({ item, anchor, actions, emptyText, onChoose, onClose }: Props) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const menu = ref.current;
    if (!menu) return undefined;
    menu.showPopover();
    place(menu, anchor);
    menu.querySelector('button')?.focus({ preventScroll: true });
    const listeners = new AbortController();
    const options = { signal: listeners.signal, capture: true };
    const closeIfOutside = (event: Event) => {
      if (!event.composedPath().some((target) => target === menu || target === anchor)) onClose();
    };
    addEventListener('pointerdown', closeIfOutside, options);
    for (const type of ['scroll', 'resize']) addEventListener(type, () => place(menu, anchor), options);
    return () => listeners.abort();
  }, [anchor]);

  const close = () => {
    anchor.focus({ preventScroll: true });
    onClose();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // The slide deck listens for the same keys.
    event.stopPropagation();
    if (event.key === 'Escape' || event.key === 'Tab') return close();
    const buttons = [...(ref.current?.querySelectorAll('button') ?? [])];
    const current = buttons.findIndex((button) => button.matches(':focus'));
    const step = STEPS[event.key];
    const next = step === undefined ? { Home: 0, End: -1 }[event.key] : (current + step) % buttons.length;
    if (next === undefined) return;
    event.preventDefault();
    buttons.at(next)?.focus();
  };
  return (
    <div ref={ref} class="pic-menu" popover="manual" role="menu" aria-label={item.name} onKeyDown={onKeyDown}>
      <strong aria-hidden="true">{item.name}</strong>
      {actions.map((action) => (
        <button
          key={action.label}
          type="button"
          role="menuitem"
          data-tone={action.isRepair ? 'healthy' : 'failed'}
          onClick={() => {
            close();
            onChoose(action);
          }}
        >
          <Sign />
          {action.label}
        </button>
      ))}
      {actions.length === 0 && (
        <button type="button" role="menuitem" aria-disabled="true" onClick={close}>
          {emptyText}
        </button>
      )}
    </div>
  );
}
