import { expect, it } from 'vitest';
import { keepFieldsAcrossReload } from '#site/client/saved-fields.ts';
import { RELOAD_EVENT } from '#widgets/ui/frame/download-notice.ts';

/** Loads a page whose first widget has started, and whose second has not. Returns their fields. */
function loadPage() {
  document.body.innerHTML = `
    <astro-island><input></astro-island>
    <astro-island ssr><input><input type="checkbox"><span><input></span><input></astro-island>`;
  const changed = [];
  const fields = [...document.querySelectorAll('input')];
  for (const [at, field] of fields.entries()) field.addEventListener('change', () => changed.push(at));
  keepFieldsAcrossReload();
  return { fields, changed };
}

it('restores, once, what was entered in the widgets that had not started', () => {
  const [started, text, box, terminal] = loadPage().fields;
  started.value = 'kept by the widget';
  text.value = '12 TB';
  box.checked = true;
  terminal.parentElement.dataset.earlyLines = 'pvecm status\nqm list';
  dispatchEvent(new Event(RELOAD_EVENT));

  const { fields, changed } = loadPage();
  const states = fields.map((field) => (field.type === 'checkbox' ? field.checked : field.value));
  expect(states).toEqual(['', '12 TB', true, 'pvecm status', '']);
  expect(changed).toEqual([1, 2, 3]);
  expect(loadPage().changed).toEqual([]);
});
