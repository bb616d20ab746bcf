/**
 * Drag and drop for the disks and vdevs of the pool drawing. It uses pointer events, which, unlike HTML drag and
 * drop, work alike for mouse, pen and touch.
 */
import { type Part, partOf } from './parts.ts';

export interface DragHandlers {
  readonly onStart: (dragged: Part) => void;
  /** Called when the drag ends. `target` is undefined if the pointer is outside all disk groups. */
  readonly onDrop: (dragged: Part, target: Part | undefined) => void;
}

/** The distance in pixels that the pointer must move to start a drag. A shorter movement is a click. */
const THRESHOLD = 8;

function createGhost(handle: HTMLElement): HTMLElement {
  const ghost = document.createElement('div');
  ghost.className = 'pool-ghost';
  ghost.inert = true;
  ghost.append(handle.cloneNode(true));
  return ghost;
}

/** Suppresses the click event that follows releasing the mouse over the dragged button. */
function ignoreClick(): void {
  window.addEventListener('click', (event) => event.stopPropagation(), {
    capture: true,
    signal: AbortSignal.timeout(0),
  });
}

/**
 * Tracks a possible drag from its `pointerdown` event. `handlers` is called at each event, because the widget
 * re-renders during a drag.
 */
export function beginDrag(
  down: PointerEvent,
  root: HTMLElement,
  handlers: () => DragHandlers | undefined,
): void {
  const handle = down.target instanceof Element ? down.target.closest('button') : null;
  const dragged = partOf(handle);
  if (!down.isPrimary || down.button !== 0 || !handle || !dragged || dragged.kind === 'bay') return;
  const listeners = new AbortController();
  const { signal } = listeners;
  let ghost: HTMLElement | undefined;
  let hovered: Element | undefined;

  const hover = (element: Element | null | undefined): void => {
    hovered?.removeAttribute('data-over');
    hovered = element && root.contains(element) ? element : undefined;
    hovered?.setAttribute('data-over', '');
  };
  const end = (): void => {
    listeners.abort();
    ghost?.remove();
    hover(undefined);
  };
  const move = ({ clientX, clientY, pointerId }: PointerEvent): void => {
    if (pointerId !== down.pointerId) return;
    if (!ghost) {
      if (Math.hypot(clientX - down.clientX, clientY - down.clientY) < THRESHOLD) return;
      ghost = root.appendChild(createGhost(handle));
      handlers()?.onStart(dragged);
    }
    // Compensate for the scaling that a presentation slide applies to the drawing.
    const { left, top, width } = root.getBoundingClientRect();
    const scale = width / root.offsetWidth;
    ghost.style.translate = `${(clientX - left) / scale}px ${(clientY - top) / scale}px`;
    hover(document.elementFromPoint(clientX, clientY)?.closest('[data-part]'));
  };
  const drop = ({ pointerId }: PointerEvent): void => {
    if (pointerId !== down.pointerId) return;
    const target = partOf(hovered);
    end();
    if (!ghost) return;
    ignoreClick();
    handlers()?.onDrop(dragged, target);
  };
  window.addEventListener('pointermove', move, { signal });
  window.addEventListener('pointerup', drop, { signal });
  window.addEventListener('pointercancel', end, { signal });
  window.addEventListener('keydown', ({ key }) => key === 'Escape' && end(), { signal });
}
