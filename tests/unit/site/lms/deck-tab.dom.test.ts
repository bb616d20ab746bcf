/** A deck in a tab of its own, in a browser that several learners share. */
import { beforeEach, expect, it, vi } from 'vitest';
import { stubProperty } from '../../support/dom.ts';
import { prepareWindow } from './launch-page.ts';
import { browser, changeBrowser, open } from './launches.ts';

const NAME = 'quorate.presenter.name';
const DECK = '/presenter/deck/index.html?view=speaker';

/** Runs a page's first script, in the course's frame or in a tab with this `sessionStorage`. Returns the name shown. */
async function openPage(path, tab?: Storage) {
  for (const call of addEventListener.mock.calls) removeEventListener(...call);
  history.replaceState(null, '', path);
  stubProperty(
    document,
    'currentScript',
    Object.assign(document.createElement('script'), { src: '/lms/page.js' }),
  );
  vi.stubGlobal('parent', tab ? {} : window);
  vi.stubGlobal('localStorage', browser.localStorage);
  vi.stubGlobal('sessionStorage', tab ?? browser.sessionStorage);
  vi.stubGlobal('open', vi.fn());
  vi.resetModules();
  await import('#site/lms/page.ts');
  return localStorage.getItem(NAME);
}

/** Launches the course in an LMS that does not clear `localStorage`. */
async function logIn(learner, name?: string) {
  stubProperty(browser.localStorage, 'clear', () => {});
  vi.stubGlobal('parent', window);
  await open({ 'cmi.core.student_id': learner });
  if (name) localStorage.setItem(NAME, name);
  await openPage('/presenter/index.html');
}

function useLink(type = 'click', button = 0, href = DECK) {
  const link = document.body.appendChild(
    Object.assign(document.createElement('a'), { href, target: '_blank' }),
  );
  link.addEventListener(type, (event) => event.preventDefault());
  link.dispatchEvent(new MouseEvent(type, { bubbles: true, cancelable: true, button }));
}

beforeEach(() => {
  prepareWindow();
  changeBrowser();
  vi.stubGlobal('quorateOpen', undefined);
});

it.each([
  ['click', 0],
  ['auxclick', 1],
  ['contextmenu', 2],
])('shows the name of the learner who opened it by %s, and only in that tab', async (type, button) => {
  await logIn('anna', 'Anna');
  useLink(type, button);
  const tab = new Storage();
  expect(await openPage(DECK, tab)).toBe('Anna');
  expect(await openPage(DECK, tab)).toBe('Anna');
  expect(await openPage(DECK, new Storage())).toBeNull();
});

it('shows no name when it is opened from a bookmark or the history', async () => {
  await logIn('anna', 'Anna');
  useLink('click', 0, '/zfs/index.html');
  expect(await openPage(DECK, new Storage())).toBeNull();
});

it('shows no name long after a link was used without opening it', async () => {
  await logIn('anna', 'Anna');
  useLink('contextmenu', 2);
  vi.setSystemTime(Date.now() + 120_000);
  expect(await openPage(DECK, new Storage())).toBeNull();
});

it('passes the name on to the audience window, also after the course is closed', async () => {
  await logIn('anna', 'Anna');
  useLink();
  dispatchEvent(new Event('pagehide'));
  await openPage(DECK, new Storage());
  window.open(DECK.replace('speaker', 'audience'), '_blank', 'noopener');
  expect(await openPage(DECK, new Storage())).toBe('Anna');
});

it.each([
  ['ben', 'Ben'],
  ['', undefined],
])(
  'drops the name when the learner "%s" launches the course, also in a restored tab',
  async (learner, name) => {
    await logIn('anna', 'Anna');
    useLink();
    const restored = new Storage();
    await openPage(DECK, restored);
    await logIn(learner, name);
    useLink();
    expect(await openPage(DECK, restored)).not.toBe('Anna');
    expect(await openPage(DECK, new Storage())).not.toBe('Anna');
  },
);
