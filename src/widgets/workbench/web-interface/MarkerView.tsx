/**
 * Highlights the control that a task pane or demo points at, with a frame or a mouse pointer. The control may be anywhere
 * in the enclosing workbench.
 */
import { MousePointer2 } from 'lucide-preact';
import { useEffect, useRef } from 'preact/hooks';
import { browserOf } from '../browser.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import './marker.css';
import { reveal } from './reveal.ts';

/** The pointer's maximum distance from the control's left edge, which keeps it near the label of a wide control. */
const POINTER_INSET_PX = 90;

function findControl(scope: Element, control: string): HTMLElement | undefined {
  const all = scope.querySelectorAll<HTMLElement>(`[data-control="${CSS.escape(control)}"]`);
  const reachable = [...all].filter((element) => !element.closest('[inert]'));
  return reachable.find((element) => element.checkVisibility()) ?? reachable[0];
}

function movePointer(pointer: HTMLElement, target: HTMLElement): void {
  const { left, top, width, height } = target.getBoundingClientRect();
  pointer.togglePopover(width > 0);
  pointer.style.translate = `${left + Math.min(width / 2, POINTER_INSET_PX)}px ${top + height / 2}px`;
}

export function MarkerView({ scene }: { readonly scene: ClusterScene }) {
  const { control, style } = browserOf(scene).marker.value ?? {};
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const pointer = ref.current;
    const scope = pointer?.closest('[data-workbench]');
    if (style !== 'pointer') pointer?.togglePopover(false);
    if (!pointer || !scope || control === undefined) return undefined;
    let target: HTMLElement | undefined;
    let frame = 0;
    const follow = () => {
      cancelAnimationFrame(frame);
      // The highlight frame moves with its control, but the pointer must be repositioned on every animation frame.
      if (style === 'pointer') frame = requestAnimationFrame(follow);
      const found = findControl(scope, control);
      if (found !== target) {
        target?.removeAttribute('data-marked');
        target = found;
        target?.setAttribute('data-marked', style ?? '');
        if (target) reveal(target, scope);
      }
      if (target && style === 'pointer') movePointer(pointer, target);
    };
    follow();
    // The control may appear or be replaced at any time.
    const observer = new MutationObserver(follow);
    observer.observe(scope, { subtree: true, childList: true, attributeFilter: ['inert', 'data-control'] });
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      target?.removeAttribute('data-marked');
    };
  }, [control, style]);
  // Use a popover, which is neither clipped by a pane nor scaled with a slide.
  return (
    <div class="pve-pointer" popover="manual" aria-hidden="true" ref={ref}>
      <MousePointer2 />
    </div>
  );
}
