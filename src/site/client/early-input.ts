/** Records input and clicks in a widget that has not hydrated yet, and replays them once it has. */

/** Matches a server-rendered widget that has no event listeners yet. */
const UNHYDRATED = 'astro-island[ssr]';

const isUnhydrated = (element: Element) => element.closest(UNHYDRATED) !== null;

type Field = HTMLInputElement | HTMLSelectElement;

const isField = (target: unknown): target is Field =>
  target instanceof HTMLInputElement || target instanceof HTMLSelectElement;

/**
 * Returns a function that re-enters the field's current value, because hydration resets it to the server-rendered
 * one.
 */
function captureField(field: Field): () => void {
  const { value } = field;
  const { checked: isChecked, selectionEnd: cursor } =
    field instanceof HTMLInputElement ? field : { checked: false, selectionEnd: null };
  return () => {
    field.value = value;
    if (field instanceof HTMLInputElement) {
      field.checked = isChecked;
      if (cursor !== null) field.setSelectionRange(cursor, cursor);
    }
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  };
}

/** Installs the listeners that record and replay early input. */
export function bufferEarlyInput(): void {
  const entries = new Map<Element, () => void>();
  const keep = (element: Element, entry: () => void) => {
    // Only an element's latest input counts, and it moves to the end of the queue.
    entries.delete(element);
    entries.set(element, entry);
  };
  const onEntry = ({ target }: Event) => {
    if (isField(target) && isUnhydrated(target)) keep(target, captureField(target));
  };
  const onClick = (event: Event) => {
    const button = event.target instanceof Element && event.target.closest('button');
    if (!button || !isUnhydrated(button)) return;
    // Submitting a form without a handler would navigate away.
    event.preventDefault();
    keep(button, () => button.click());
  };
  addEventListener('input', onEntry, { capture: true });
  addEventListener('change', onEntry, { capture: true });
  addEventListener('click', onClick, { capture: true });

  const onHydrate = async ({ target }: Event) => {
    for (const [element, enter] of entries) {
      if (!(target instanceof Element && target.contains(element)) || isUnhydrated(element)) continue;
      entries.delete(element);
      enter();
      // Let the widget update before replaying the next input.
      await undefined;
    }
  };
  addEventListener('astro:hydrate', onHydrate, { capture: true });
}
