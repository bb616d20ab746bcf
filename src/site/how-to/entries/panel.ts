/** Repeats a command's fields right below it, so that the reader does not lose their place in the guide. */
import { fieldNameOf } from '#course/how-to/names.ts';
import { all, announce } from './dom.ts';
import { CONTROLS, type Control, text } from './draw.ts';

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

const fieldOf = (name = '', root: ParentNode = document): HTMLElement[] =>
  all(`[data-field="${name}"]`, root).slice(0, 1);

/** Focuses the field for the first of `names`. Unless all of them stand at the command, it repeats its other fields. */
export function openPanel(row: HTMLElement, names: readonly (string | undefined)[], message = ''): void {
  const panel = showMessage(row, message);
  const used = all('var', row).map((slot) => fieldNameOf(slot.dataset.name));
  // A job, disk or backup must match the guest, so that field comes along.
  const companions = used.flatMap((one) => fieldOf(one)).map(({ dataset }) => dataset.with);
  const fields = all('.name-field').filter((field) => {
    const { field: own } = field.dataset;
    const isNeeded = [...used, ...companions].includes(own) && fieldOf(own, row).length === 0;
    return isNeeded && field === fieldOf(own)[0];
  });
  if (names.some((name) => fieldOf(fieldNameOf(name), row).length === 0)) {
    panel.append(
      create('div', 'name-fields', ...fields.map(cloneField)),
      create('button', 'button names-done', text('names.done')),
    );
    panel.setAttribute('role', 'group');
    panel.setAttribute('aria-labelledby', 'names-message');
    if (!message) panel.ariaLabel = text('names.title');
  } else if (message) announce(message);
  else panel.remove();
  const control = all<Control>(CONTROLS, row).find((one) => one.name === fieldNameOf(names[0]));
  panel.scrollIntoView({ block: 'nearest' });
  control?.focus();
  if (control instanceof HTMLInputElement) control.select();
}
