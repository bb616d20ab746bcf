/** Moves the keyboard focus to where the learner acts next. */

const FOCUSABLE = ':is(button, input, select, textarea, [tabindex]):not(:disabled)';

const FLASH_MS = 900;
const WAIT_MS = 10_000;

let frame = 0;

function tryFocus(selector: string, scope: ParentNode): boolean {
  for (const element of scope.querySelectorAll<HTMLElement>(selector)) {
    element.focus();
    if (element !== document.activeElement) continue;
    // Flash the element, because the browser draws no focus ring after a mouse click.
    element.animate({ boxShadow: ['0 0 0 0.6rem #ffb300', '0 0 0 0.6rem transparent'] }, FLASH_MS);
    return true;
  }
  return false;
}

/**
 * Focuses the first focusable match. Retries while a pane or page is still loading, unless the learner moves the
 * focus meanwhile.
 */
function focusFirst(selector: string, scope: ParentNode = document): void {
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame((startMs) => {
    const origin = document.activeElement;
    const attempt = (nowMs: number) => {
      if (document.activeElement !== origin || nowMs - startMs > WAIT_MS) return;
      if (!tryFocus(selector, scope)) frame = requestAnimationFrame(attempt);
    };
    attempt(startMs);
  });
}

export function focusControl(control: string): void {
  const marked = `[data-control="${CSS.escape(control)}"]`;
  focusFirst(`${marked}, ${marked} ${FOCUSABLE}`);
}

export function focusTerminal(scope?: ParentNode): void {
  focusFirst('[data-pane="terminal"] :is(textarea, input)', scope);
}
