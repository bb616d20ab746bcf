/**
 * Preserves input in widgets whose scripts failed to download, across the page reload that the error message offers.
 */
import { keepAcrossReload } from '#widgets/ui/frame/across-reload.ts';

type Field = HTMLInputElement | HTMLSelectElement;

const isToggle = (field: Field) => field.type === 'checkbox' || field.type === 'radio';

function stateOf(field: Field): string {
  if (isToggle(field)) return String(field.matches(':checked'));
  // A terminal's waiting line returns to the field, as it does once the terminal has started.
  return field.parentElement?.dataset.earlyLines?.split('\n')[0] ?? field.value;
}

/** The fields of the matching islands, keyed by island and field index, which a reload does not change. */
function fieldsIn(selector: string): [string, Field][] {
  return [...document.querySelectorAll('astro-island')].flatMap((island, islandIndex) => {
    const fields = island.matches(selector) ? island.querySelectorAll<Field>('input, select') : [];
    return [...fields].map((field, index): [string, Field] => [`${islandIndex}.${index}`, field]);
  });
}

export function keepFieldsAcrossReload(): void {
  const read = () => Object.fromEntries(fieldsIn('[ssr]').map(([key, field]) => [key, stateOf(field)]));
  const saved = new Map(keepAcrossReload('fields', read));
  for (const [key, field] of saved.size > 0 ? fieldsIn('*') : []) {
    const state = saved.get(key);
    if (state === undefined || state === stateOf(field)) continue;
    if (isToggle(field)) field.click();
    else {
      field.value = state;
      for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
    }
  }
}
