/** Moves the keyboard focus out of the guide, to where the learner acts next. */

const FOCUSABLE = ':is(button, input, select, textarea, [tabindex]):not(:disabled)';

const FLASH_MS = 900;

/** Waits for a pane that has only just come to the front. */
function focusFirst(selector: string): void {
  requestAnimationFrame(() => {
    for (const element of document.querySelectorAll<HTMLElement>(selector)) {
      element.focus();
      if (element !== document.activeElement) continue;
      // After a mouse click, the browser draws no focus ring.
      element.animate({ boxShadow: ['0 0 0 0.6rem #ffb300', '0 0 0 0.6rem transparent'] }, FLASH_MS);
      return;
    }
  });
}

export function focusControl(control: string): void {
  const marked = `[data-control="${CSS.escape(control)}"]`;
  focusFirst(`${marked}, ${marked} ${FOCUSABLE}`);
}

export function focusTerminal(): void {
  focusFirst('[data-pane="terminal"] :is(textarea, input)');
}
