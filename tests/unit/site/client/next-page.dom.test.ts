import { beforeEach, describe, expect, it, vi } from 'vitest';
import { setInView, stubProperty } from '../../support/dom.ts';

const LAB = '/en/labs/lab-02/';
const LINKS = `
  <a id="lesson" class="button-primary" href="/en/zfs/pools/"></a>
  <a id="lab" data-lab href="${LAB}"></a>
  <a id="next" data-next-step href="/en/first-hour/"></a>
  <a id="sandbox" href="/en/sandbox/"><b></b></a>
  <a id="demo" href="/en/demo/"></a>`;
const FETCHED_PAGE = '<template id="page-scripts"><link rel="modulepreload" href="/lab.js"></template>';

const link = (id) => document.getElementById(id);
const prerendered = () => [...document.querySelectorAll('[data-prerender]')].map(({ id }) => id);
const fetched = () => fetch.mock.calls.map(([url]) => url.pathname);
const send = (target, type) => target.dispatchEvent(new Event(type, { bubbles: true }));
const wait = (ms = 1000) => vi.advanceTimersByTimeAsync(ms);

function pointAt(target, type = 'pointerover') {
  send(target, type);
  return wait();
}

function scrollTo(...ids) {
  for (const id of ids) setInView(link(id));
  return wait();
}

beforeEach(async () => {
  history.replaceState(null, '', '/en/clustering/quorum/');
  document.body.innerHTML = LINKS;
  stubProperty(document, 'prerendering', false);
  stubProperty(document, 'readyState', 'interactive');
  stubProperty(HTMLScriptElement, 'supports', (type) => type === 'speculationrules');
  vi.stubGlobal('fetch', vi.fn().mockResolvedValue({ text: async () => FETCHED_PAGE }));
  vi.resetModules();
  (await import('#site/client/next-page/prepare.ts')).prepareNextPages();
  send(window, 'load');
});

describe('the likely next page', () => {
  it('is the first workbench whose link is in view', async () => {
    await scrollTo('lesson', 'sandbox');
    expect([prerendered(), fetched()]).toEqual([[], []]);
    await scrollTo('next');
    expect(prerendered()).toEqual(['next']);
    await scrollTo('lab');
    expect([prerendered(), fetched()]).toEqual([['lab'], []]);
  });

  it('is not one that the reader scrolls past', async () => {
    setInView(link('lab'));
    await wait(100);
    setInView(link('lab'), 0);
    await wait();
    expect(prerendered()).toEqual([]);
  });

  it('is no longer prerendered when its link comes to lead to the exam', async () => {
    await scrollTo('next');
    expect(prerendered()).toEqual(['next']);
    link('next').href = '/en/exam/final/';
    await wait();
    expect(prerendered()).toEqual([]);
  });

  it('is prepared even if the browser reports no idle time', async () => {
    vi.stubGlobal('requestIdleCallback', (run, { timeout = 0 } = {}) => timeout && setTimeout(run, timeout));
    await scrollTo('next');
    expect(prerendered()).toEqual([]);
    await wait(3000);
    expect(prerendered()).toEqual(['next']);
  });

  it.each([
    ['without speculation rules', () => stubProperty(HTMLScriptElement, 'supports', () => false), LAB],
    ['in a frame', () => vi.stubGlobal('parent', {}), LAB],
    ['for a new tab', () => link('lab').setAttribute('target', '_blank'), LAB],
    ['in an LMS', () => vi.stubGlobal('quorateRoot', ''), `${LAB}index.html`],
  ])('is only downloaded, with its scripts, %s', async (_name, arrange, page) => {
    arrange();
    await scrollTo('lab');
    expect([prerendered(), fetched()]).toEqual([[], [page, '/lab.js']]);
  });
});

describe('a link that the reader points at', () => {
  it('replaces the previous one, but not the likely one', async () => {
    await scrollTo('lab');
    await pointAt(link('sandbox').firstChild);
    expect(prerendered()).toEqual(['lab', 'sandbox']);
    await pointAt(link('demo'), 'focusin');
    expect(prerendered()).toEqual(['lab', 'demo']);
  });

  it.each(['pointerout', 'click', 'focusin'])('is dropped by an early %s', async (type) => {
    send(link('demo'), 'pointerover');
    await wait(100);
    await pointAt(document.body, type);
    expect(prerendered()).toEqual([]);
  });

  it.each(['/en/zfs/pools/', '/en/exam/final/', '/drills/ticket/', '/en/assignment/task/'])(
    'to %s is downloaded once, and not run',
    async (path) => {
      link('demo').href = path;
      for (const type of ['pointerover', 'focusin']) await pointAt(link('demo'), type);
      expect([prerendered(), fetched()]).toEqual([[], [path]]);
    },
  );

  it.each(['#votes', '/clustering/quorum/', '/handout.pdf', 'https://example.org/sandbox/'])(
    'to %s is left alone',
    async (href) => {
      link('demo').href = href;
      await pointAt(link('demo'));
      expect([prerendered(), fetched()]).toEqual([[], []]);
    },
  );
});

it('prepares nothing for a reader who saves data', async () => {
  stubProperty(navigator, 'connection', { saveData: true });
  await scrollTo('lab');
  for (const id of ['demo', 'lesson']) await pointAt(link(id));
  expect([prerendered(), fetched()]).toEqual([[], []]);
});
