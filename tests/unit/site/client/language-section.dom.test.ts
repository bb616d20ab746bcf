import { beforeEach, expect, it, vi } from 'vitest';
import { openAtSection, showLinkedSection } from '#site/client/language-section.ts';
import { adoptParts } from '#widgets/ui/frame/address.ts';

beforeEach(() => {
  vi.spyOn(location, 'assign').mockImplementation(() => {});
});

/** Shows three headings with these ids, of which the second is in a closed section. */
function showPage(ids: string[], tops = [0, 0, 0]) {
  document.body.innerHTML = `
    <main>
      <h2 id="${ids[0]}"></h2>
      <details><h3 id="${ids[1]}"></h3></details>
      <h2 id="${ids[2]}"></h2>
    </main>`;
  const scrolledTo = [];
  for (const [at, id] of ids.entries())
    Object.assign(document.getElementById(id), {
      getClientRects: () => [{}],
      getBoundingClientRect: () => ({ top: tops[at] * innerHeight }),
      scrollIntoView: () => scrolledTo.push(id),
    });
  return scrolledTo;
}

function switchLanguage(translatedIds: string[]): string[] {
  const link = Object.assign(document.createElement('a'), { href: '/en/' });
  openAtSection(link);
  const scrolledTo = showPage(translatedIds);
  adoptParts(link.hash);
  showLinkedSection();
  return scrolledTo;
}

it.each([
  [[0.4, 0.5, 0.6], []],
  [[-1, 0.1, 0.4], ['one']],
  [[-1, 0.1, 0.3], ['three']],
])('with headings at %j of the window, the other language opens at %j', (tops, expected) => {
  showPage(['eins', 'zwei', 'drei'], tops);
  expect(switchLanguage(['one', 'two', 'three'])).toEqual(expected);
});

it('finds an entry by its id wherever it is sorted, and opens the section around it', () => {
  showPage(['quorum', 'zwei', 'drei'], [0, 1, 2]);
  expect(switchLanguage(['one', 'quorum', 'three'])).toEqual(['quorum']);
  expect(document.querySelector('details').open).toBe(true);
});
