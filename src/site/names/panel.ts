/** Repeats a command's fields right below it, so that the reader does not lose their place in the guide. */
import { all, CONTROLS, type Control, fieldNameOf, text } from './form.ts';

function create(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const element = Object.assign(document.createElement(tag), { className });
  element.append(...children);
  return element;
}

function cloneField(field: HTMLElement): HTMLElement {
  const clone = field.cloneNode(true) as HTMLElement;
  for (const attribute of ['id', 'for', 'aria-describedby'])
    for (const element of all(`[${attribute}]`, clone))
      element.setAttribute(attribute, element.getAttribute(attribute)?.replace(/\S+/g, 'near-$&') ?? '');
  // A clone of a select loses the choice.
  for (const select of all<Control>('select', clone))
    select.value = field.querySelector('select')?.value ?? '';
  return clone;
}

/** Removes the open panel, and keeps `row` where it is on the screen. */
export function closePanel(row: HTMLElement): void {
  const { top } = row.getBoundingClientRect();
  document.querySelector('.names-panel')?.remove();
  scrollBy({ top: row.getBoundingClientRect().top - top, behavior: 'instant' });
}

export function showMessage(row: HTMLElement, message: string): HTMLElement {
  closePanel(row);
  const note = Object.assign(create('p', 'names-message', message), { id: 'names-message' });
  return row.appendChild(create('div', 'names-panel', note));
}

/** Shows the fields of a command and focuses the one for `name`. */
export function openPanel(row: HTMLElement, name: string | undefined, message = ''): void {
  const used = all('var', row).map((slot) => fieldNameOf(slot.dataset.name));
  const fieldsNamed = (names: readonly (string | undefined)[]): HTMLElement[] =>
    all('.names .name-field').filter(({ dataset }) => names.includes(dataset.field));
  // A job, disk or backup must match the guest, so that field comes along.
  const fields = fieldsNamed([...used, ...fieldsNamed(used).map(({ dataset }) => dataset.with)]);
  const panel = showMessage(row, message);
  panel.append(
    create('div', 'name-fields', ...fields.map(cloneField)),
    create('button', 'button names-done', text('names.done')),
  );
  panel.setAttribute('role', 'group');
  panel.setAttribute('aria-labelledby', 'names-message names-title');
  const control = all<Control>(CONTROLS, panel).find((one) => one.name === fieldNameOf(name));
  panel.scrollIntoView({ block: 'nearest' });
  control?.focus();
  if (control instanceof HTMLInputElement) control.select();
}
