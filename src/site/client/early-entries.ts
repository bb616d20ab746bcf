/** What somebody enters in a widget, or presses there, before its script has arrived counts as soon as it has. */

/** A widget that the server has drawn and that does not listen yet. */
const ASLEEP = 'astro-island[ssr]';

const isAsleep = (element: Element) => element.closest(ASLEEP) !== null;

type Field = HTMLInputElement | HTMLSelectElement;

const isField = (target: unknown): target is Field =>
  target instanceof HTMLInputElement || target instanceof HTMLSelectElement;

/** Enters again what the field says now: a widget that wakes sets it back to what the server drew. */
function entryOf(field: Field): () => void {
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

/** Keeps what is done in sleeping widgets, and does it again in each when it wakes. */
export function keepEarlyEntries(): void {
  const entries = new Map<Element, () => void>();
  const keep = (element: Element, entry: () => void) => {
    // The last time counts, also for the order.
    entries.delete(element);
    entries.set(element, entry);
  };
  const onEntry = ({ target }: Event) => {
    if (isField(target) && isAsleep(target)) keep(target, entryOf(target));
  };
  const onClick = (event: Event) => {
    const button = event.target instanceof Element && event.target.closest('button');
    if (!button || !isAsleep(button)) return;
    // A form that nobody answers for would leave the page.
    event.preventDefault();
    keep(button, () => button.click());
  };
  addEventListener('input', onEntry, { capture: true });
  addEventListener('change', onEntry, { capture: true });
  addEventListener('click', onClick, { capture: true });

  const onWake = async ({ target }: Event) => {
    for (const [element, enter] of entries) {
      if (!(target instanceof Element && target.contains(element)) || isAsleep(element)) continue;
      entries.delete(element);
      enter();
      // The next one is entered into what this one has led to.
      await undefined;
    }
  };
  addEventListener('astro:hydrate', onWake, { capture: true });
}
