import { afterEach, expect, it } from 'vitest';
import chooseFirstView from '#site/labs/choose-first-view.ts';

afterEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

/** Returns the view that the demo in the lesson `failure` shows. Another workbench precedes it. */
function viewAt(hash: string): string | undefined {
  location.hash = hash;
  const view = (id: string) => `<p id="live-demo">${id}</p>`;
  const others = ['plug', 'loading'].map(
    (id) => `<script type="text/plain" data-view="${id}">${view(id)}</script>`,
  );
  document.body.innerHTML = `<astro-island><p data-workbench></p></astro-island>
    <astro-island>${view('arm')}</astro-island>
    <div data-first-views="arm" data-name="live-demo" data-page="failure">${others.join('')}</div>`;
  chooseFirstView();
  return document.getElementById('live-demo')?.textContent;
}

it.each([
  ['', 'arm'],
  ['#live-demo', 'arm'],
  ['#live-demo?live-demo=step:arm', 'arm'],
  ['#live-demo?live-demo=step:plug', 'plug'],
  ['#live-demo?live-demo=step:plug,form:type,version:short', 'plug'],
  ['#live-demo?live-demo=step:plug,phase:done', 'loading'],
  ['#live-demo?live-demo=step:plug,form:click', 'loading'],
  ['#live-demo?live-demo=run:abc,step:plug', 'loading'],
  ['#live-demo?live-demo=step:rescue', 'loading'],
])('shows the demo at "%s" as %s', (hash, view) => {
  expect(viewAt(hash)).toBe(view);
});

it('shows the loading view only in the lesson that has saved work', () => {
  localStorage.setItem('quorate.record /', '{"page:live-demo/operation live-demo":{}}');
  sessionStorage.setItem('quorate-kept /demo/ live-demo', '');
  expect(viewAt('')).toBe('arm');
  sessionStorage.setItem('quorate-kept /live-demo/failure/ live-demo', '');
  expect(viewAt('')).toBe('loading');
  sessionStorage.clear();
  localStorage.setItem('quorate.record /', '{"page:live-demo/failure live-demo":{}}');
  expect(viewAt('')).toBe('loading');
});
