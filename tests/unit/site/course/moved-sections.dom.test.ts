import { afterEach, expect, it, vi } from 'vitest';
import { followMovedSections } from '#site/forwarding/moved-sections.ts';

const PAGE = 'https://example.org/course/dual-node/architecture/';
const NEXT = 'https://example.org/course/dual-node/networks/';

afterEach(() => vi.unstubAllGlobals());

function forwardedFrom(rest: string): string | undefined {
  document.body.innerHTML = `<h2 id="pools"></h2>
    <div id="netze-für-corosync" data-moved-to="../networks/#links"></div>
    <div id="spof" data-moved-to="../networks/#spof"></div>`;
  const { href, hash, search } = new URL(PAGE + rest);
  const replace = vi.fn();
  vi.stubGlobal('location', { href, hash, search, replace });
  followMovedSections();
  return replace.mock.lastCall?.[0].href;
}

it.each([
  ['#netze-für-corosync', '#links'],
  ['?theme=dark#spof', '?theme=dark#spof'],
  ['#spof?spof=failed:link1,multiple:1', '#spof?spof=failed:link1,multiple:1'],
  ['#?spof=failed:link1', '#spof?spof=failed:link1'],
  ['#netze-für-corosync?spof=failed:link1', '#links?spof=failed:link1'],
])('passes %s on', (from, to) => {
  expect(forwardedFrom(from)).toBe(NEXT + to);
});

it.each(['', '#pools', '#pools?l7-1=step:pool'])('stays on the page for "%s"', (rest) => {
  expect(forwardedFrom(rest)).toBeUndefined();
});
