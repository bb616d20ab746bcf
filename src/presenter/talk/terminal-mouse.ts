/**
 * Corrects mouse positions for a terminal on a scaled slide. xterm.js ignores CSS scaling and would otherwise select
 * the wrong cells.
 */

/** Converts the position of mouse events for the terminal until `signal` aborts. */
export function scaleTerminalMouse(signal: AbortSignal): void {
  let screen: HTMLElement | null | undefined;
  const convert = (event: MouseEvent) => {
    if (event.type === 'mousedown' && event.target instanceof Element)
      screen = event.target.closest<HTMLElement>('.xterm-screen');
    if (!screen?.offsetWidth) return;
    const { left, top, width } = screen.getBoundingClientRect();
    const scale = width / screen.offsetWidth;
    Object.defineProperties(event, {
      clientX: { value: left + (event.clientX - left) / scale },
      clientY: { value: top + (event.clientY - top) / scale },
    });
    if (event.type === 'mouseup') screen = undefined;
  };
  for (const type of ['mousedown', 'mousemove', 'mouseup'] as const)
    addEventListener(type, convert, { capture: true, signal });
}
