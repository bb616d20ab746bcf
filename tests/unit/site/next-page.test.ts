import { afterEach, describe, expect, it, vi } from 'vitest';
import { prefetch } from '#site/client/next-page/prefetch.ts';
import { isWorkbench } from '#site/client/next-page/rules.ts';
import { guardPrerendering } from '#site/client/prerender-guard.ts';

afterEach(() => vi.unstubAllGlobals());

it('prepares workbenches, but no page that holds an attempt', () => {
  const workbenches = ['/first-hour/', '/en/labs/lab-02/', '/labs/l0-1/index.html', '/en/demo/', '/sandbox/'];
  const others = ['/labs/', '/en/exam/final/', '/drills/ticket/', '/assignment/task/', '/labs/a.pdf', '/'];
  expect([...workbenches, ...others].filter(isWorkbench)).toEqual(workbenches);
});

it('requests only files in a SCORM package, and each page once', () => {
  const fetch = vi.fn(async () => new Response(''));
  vi.stubGlobal('fetch', fetch);
  vi.stubGlobal('window', { quorateRoot: '/content' });
  vi.stubGlobal('location', new URL('http://localhost/content/index.html'));
  for (const path of ['/content/en/progress/', '/content/en/progress/index.html']) prefetch(path, false);
  expect(fetch.mock.calls.map(([url]) => url.pathname)).toEqual(['/content/en/progress/index.html']);
});

describe('the storage of a prerendered page', () => {
  const RECORD = 'quorate.record /';

  function prerender(entries: Record<string, string>) {
    class Storage {
      getItem(key) {
        return entries[key] ?? null;
      }
      setItem(key, value) {
        entries[key] = value;
      }
      removeItem(key) {
        delete entries[key];
      }
    }
    const document = Object.assign(new EventTarget(), { prerendering: true });
    const reload = vi.fn();
    for (const [name, value] of Object.entries({ Storage, document, location: { reload } }))
      vi.stubGlobal(name, value);
    guardPrerendering();
    const open = () => document.dispatchEvent(new Event('prerenderingchange'));
    return { entries, storage: new Storage(), reload, open };
  }

  it('changes only when the page is opened', () => {
    const { entries, storage, reload, open } = prerender({ old: '1' });
    storage.setItem('mode', 'click');
    storage.removeItem('old');
    expect([storage.getItem('mode'), storage.getItem('old')]).toEqual(['click', null]);
    expect(entries).toEqual({ old: '1' });
    open();
    storage.setItem('later', '2');
    expect(entries).toEqual({ mode: 'click', later: '2' });
    expect(reload).not.toHaveBeenCalled();
  });

  it.each(['mode', RECORD])('never overwrites what was saved as %s meanwhile', (key) => {
    const { entries, storage, reload, open } = prerender({});
    storage.setItem(key, 'prepared');
    entries[key] = 'saved meanwhile';
    open();
    storage.setItem(key, 'while reloading');
    expect(entries).toEqual({ [key]: 'saved meanwhile' });
    expect(reload).toHaveBeenCalled();
  });

  it.each([
    ['mode', 1],
    [RECORD, 0],
  ])('after a change of %s, which the page has read, causes %i reloads', (key, count) => {
    const { entries, storage, reload, open } = prerender({ [key]: 'a' });
    storage.getItem(key);
    entries[key] = 'b';
    open();
    expect(reload).toHaveBeenCalledTimes(count);
  });

  it('reloads the page if it is full', () => {
    const { storage, reload, open } = prerender(Object.freeze({}));
    storage.setItem('mode', 'click');
    open();
    expect(reload).toHaveBeenCalled();
  });
});
