/** Runs the queries of the search dialog and renders the results. Loaded when the first letter is typed. */

import { toLang } from '../../i18n/language.ts';
import { fillPlaceholders } from '../../i18n/placeholders.ts';
import { plural } from '../../i18n/plural.ts';
import { createSearch, type Hit } from '../search/engine.ts';
import type { PageKind, SearchIndex } from '../search/index-file.ts';

/** The maximum number of results shown. Refining the query works better than scrolling. */
const MAX_HITS = 12;

/** The delay before searching, which keeps a screen reader from announcing a count for every letter. */
const DEBOUNCE_MS = 200;

type KindLabels = Readonly<Partial<Record<PageKind, string>>>;

function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function hitElement({ page, passage }: Hit, indexUrl: URL, labels: KindLabels): HTMLLIElement {
  const { anchor, heading, pieces } = passage();
  const link = element('a', heading === '' ? page.title : `${page.title} › ${heading}`);
  link.href = new URL(anchor === '' ? page.path : `${page.path}#${anchor}`, new URL('./', indexUrl)).href;
  const excerpt = pieces.map(({ text, isFound }) => (isFound ? element('mark', text) : text));
  return element('li', link, ' ', element('small', labels[page.kind] ?? ''), element('p', ...excerpt));
}

async function fetchSearch(indexUrl: URL): Promise<(query: string) => readonly Hit[]> {
  const response = await fetch(indexUrl);
  if (!response.ok) throw new Error(`${indexUrl} answered ${response.status}.`);
  const index: SearchIndex = await response.json();
  return createSearch(index);
}

function countSentence(
  { none = '', one = '', other = '' }: DOMStringMap,
  count: number,
  words: string,
): string {
  const sentence = count === 0 ? none : plural(toLang(document.documentElement.lang), count, { one, other });
  return fillPlaceholders(sentence, { count, words });
}

export function handleSearchInput(host: HTMLElement, field: HTMLInputElement): void {
  const indexUrl = new URL(host.dataset.index ?? '', location.href);
  const labels: KindLabels = JSON.parse(host.dataset.kinds ?? '{}');
  let loading: ReturnType<typeof fetchSearch> | undefined;
  let timer: number | undefined;

  function show(hits: readonly Hit[], sentence: string): void {
    const items = hits.slice(0, MAX_HITS).map((hit) => hitElement(hit, indexUrl, labels));
    host.querySelector('.search-results')?.replaceChildren(...items);
    host.querySelector('.search-status')?.replaceChildren(sentence);
  }

  async function answer(): Promise<void> {
    loading ??= fetchSearch(indexUrl);
    const search = await loading.catch(() => undefined);
    if (!search) {
      loading = undefined;
      return show([], host.dataset.unavailable ?? '');
    }
    const words = field.value.trim();
    const hits = search(words);
    show(hits, words === '' ? '' : countSentence(host.dataset, hits.length, words));
  }

  field.addEventListener('input', () => {
    clearTimeout(timer);
    timer = window.setTimeout(answer, DEBOUNCE_MS);
  });
  void answer();
}
