import { expect, it } from 'vitest';
import { followInDepthLinks } from '#site/client/in-depth.ts';

it.each([
  ['', [false, false]],
  ['#heading', [true, false]],
  ['#figure?widget=size:1', [false, true]],
])('the link "%s" opens only the fold that it points into', (hash, expected) => {
  document.body.innerHTML = `<details class="in-depth"><h3 id="heading"></h3></details>
    <details class="live-more"><div id="widget"></div></details>`;
  history.replaceState(null, '', `/${hash}`);
  followInDepthLinks();
  expect([...document.querySelectorAll('details')].map(({ open }) => open)).toEqual(expected);
});
