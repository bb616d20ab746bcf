/** A rectangle in the viewport. */
export type Anchor = Pick<DOMRect, 'left' | 'top' | 'bottom'>;

/**
 * Positions a popup below its anchor, or else above it, within the interface. Allows for the interface being scaled
 * on a slide.
 */
export function positionPopup(popup: HTMLElement, anchor: Anchor): void {
  const root = popup.closest<HTMLElement>('.pve');
  if (!root) return;
  const frame = root.getBoundingClientRect();
  const scale = frame.width / root.offsetWidth || 1;
  const below = (anchor.bottom - frame.top) / scale;
  const above = (anchor.top - frame.top) / scale - popup.offsetHeight;
  const top = below + popup.offsetHeight <= root.offsetHeight ? below : above;
  const left = Math.min((anchor.left - frame.left) / scale, root.offsetWidth - popup.offsetWidth - 2);
  popup.style.translate = `${Math.max(0, Math.round(left))}px ${Math.max(0, Math.round(top))}px`;
}
