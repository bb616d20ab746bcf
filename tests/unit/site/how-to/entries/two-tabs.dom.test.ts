/** An incident in two tabs, which share `localStorage` and have a `sessionStorage` each. */
import { expect, it, vi } from 'vitest';
import { NameForm } from '#site/how-to/entries/form.ts';
import { setupOf } from '../../../course/how-to/sample-page.ts';

const load = () => new NameForm(setupOf('sample'), '/how-to/sample/');

/** Returns a function that brings the new tab to the front. */
function openTab(): () => NameForm {
  const storage = new Storage();
  vi.stubGlobal('sessionStorage', storage);
  const form = load();
  return () => {
    vi.stubGlobal('sessionStorage', storage);
    return form;
  };
}

function deleteInSecondTab(): () => NameForm {
  const [first, second] = [openTab(), openTab()];
  first().answer({ size: '2', 'check:silent': 'pass', guest: '105' });
  second().reload();
  expect(second().view.values).toMatchObject({ size: '2', guest: '105' });
  second().startAgain();
  return first;
}

it('an incident that a second tab deletes is gone in the first, also after a reload', () => {
  const first = deleteInSecondTab();
  first().reload();
  expect([first().view.values, load().view.values]).toEqual([{}, {}]);
  expect(localStorage.getItem('quorate-incident')).toBeNull();
});

it('a new answer in the first tab does not bring the deleted incident back', () => {
  deleteInSecondTab()().answer({ size: '3' });
  expect(openTab()().view.values).toEqual({ size: '3' });
});
