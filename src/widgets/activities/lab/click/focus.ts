/** Moves the keyboard focus out of the guide, to where the learner acts next. */

const FOCUSABLE = ':is(button, input, select, textarea, [tabindex]):not(:disabled)';

/** Waits for a pane that has only just come to the front. */
function focusFirst(selector: string): void {
  requestAnimationFrame(() => {
    for (const element of document.querySelectorAll<HTMLElement>(selector)) {
      element.focus();
      if (element === document.activeElement) return;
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
