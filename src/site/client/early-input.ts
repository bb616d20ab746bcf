/**
 * Records input and clicks in a widget that has not hydrated yet, and replays each once when it has. Lines that are
 * entered in a terminal are collected for the terminal, which runs them when it starts.
 */
export function bufferEarlyInput(): void {
  const entries = new Map<Element, () => void>();
  /** Islands that have hydrated but not replayed yet. They still buffer, so that no input overtakes an earlier one. */
  const replaying = new Set<Element>();
  const isBuffered = (element: Element): boolean => {
    const island = element.closest('astro-island');
    return island !== null && (island.hasAttribute('ssr') || replaying.has(island));
  };
  const keep = (element: Element, entry: () => void): void => {
    // Only an element's latest input counts, and it moves to the end of the queue.
    entries.delete(element);
    entries.set(element, entry);
  };
  const notify = (field: Element): void => {
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  };

  // Hydration resets a field to its server-rendered value, so enter the current one again.
  const onEntry = ({ target: field }: Event): void => {
    if (!(field instanceof HTMLInputElement || field instanceof HTMLSelectElement)) return;
    // A terminal adopts the text in its field itself.
    if (!isBuffered(field) || field.matches('.term-entry input')) return;
    const { value } = field;
    const { checked = false, selectionEnd: cursor = null } = field instanceof HTMLInputElement ? field : {};
    keep(field, () => {
      field.value = value;
      if (field instanceof HTMLInputElement) {
        field.checked = checked;
        if (cursor !== null) field.setSelectionRange(cursor, cursor);
      }
      notify(field);
    });
  };

  const onClick = (event: Event): void => {
    const control = event.target instanceof Element && event.target.closest('button, [data-control]');
    if (!(control instanceof HTMLElement) || control.matches('input, select') || !isBuffered(control)) return;
    // Submitting a form without a handler would navigate away.
    event.preventDefault();
    event.stopPropagation();
    const name = control.dataset.control;
    control.toggleAttribute('data-waiting', true);
    // An earlier click may have given the element another meaning.
    keep(control, () => control.dataset.control === name && control.click());
  };

  const onKey = ({ key, target, isComposing }: KeyboardEvent): void => {
    if (key !== 'Enter' || isComposing || !(target instanceof HTMLInputElement)) return;
    const row = target.closest<HTMLElement>('astro-island[ssr] .term-entry');
    if (!row) return;
    row.dataset.earlyLines = `${row.dataset.earlyLines ?? ''}${target.value}\n`;
    target.value = '';
  };

  const onHydrate = async ({ target: island }: Event): Promise<void> => {
    if (!(island instanceof Element)) return;
    const waiting = () => [...entries].filter(([element]) => element.closest('astro-island') === island);
    if (waiting().length === 0) return;
    replaying.add(island);
    // A widget needs its effects, which run after the next paint. The first figure can answer in that paint.
    if (!island.matches('[data-first-figure] > .live-card > *'))
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    replaying.delete(island);
    for (const [element, enter] of waiting()) {
      entries.delete(element);
      element.removeAttribute('data-waiting');
      if (element.isConnected) enter();
      // Let the widget update before replaying the next input.
      await undefined;
    }
  };

  addEventListener('input', onEntry, { capture: true });
  addEventListener('change', onEntry, { capture: true });
  addEventListener('click', onClick, { capture: true });
  addEventListener('keydown', onKey);
  addEventListener('astro:hydrate', onHydrate, { capture: true });
}
