/** Runs the queries of the search dialog and renders the results. Loaded when the first letter is typed. */

import { toLang } from '#i18n/language.ts';
import { fillPlaceholders } from '#i18n/placeholders.ts';
import { plural } from '#i18n/plural.ts';
import { upstreamLinks } from '../how-to/upstream-links.ts';
import { createSearch, type Hit } from '../search/engine.ts';
import { chapterFor, createForumWords } from '../search/external-search.ts';
import type { SearchIndex } from '../search/index-file.ts';

/** The maximum number of results shown. Refining the query works better than scrolling. */
const MAX_HITS = 12;

/** The delay before searching, which keeps a screen reader from announcing a count for every letter. */
const DEBOUNCE_MS = 200;

/** The status repeats no more of the query than this, because a screen reader reads it out. */
const ECHO_LENGTH_MAX = 80;

type Labels = Readonly<Partial<Record<string, string>>>;

interface Search extends SearchIndex {
  readonly hitsFor: (query: string) => readonly Hit[];
  readonly forumWords: (query: string) => string;
}

function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function hitElement(hit: Hit, indexUrl: URL, labels: Labels): HTMLLIElement {
  const { page, passage } = hit;
  const { anchor, heading, pieces } = passage();
  const isMessage = page.kind === 'message';
  const link = element('a', [isMessage && labels.message, page.title, heading].filter(Boolean).join(' › '));
  link.href = new URL(anchor === '' ? page.path : `${page.path}#${anchor}`, new URL('./', indexUrl)).href;
  const excerpt = pieces.map(({ text, isFound }) => (isFound ? element('mark', text) : text));
  const label = [!isMessage && labels[page.kind], hit.isWeak && labels.partial].filter(Boolean).join(', ');
  const kind = element('small', label);
  link.ariaDescribedByElements = [kind];
  return element('li', link, ' ', kind, element('p', ...excerpt));
}

function upstreamElements(search: Search, query: string, labels: Labels): HTMLElement[] {
  const chapter = chapterFor(query, search.chapters ?? []);
  return upstreamLinks((key) => labels[key] ?? '', chapter, search.forumWords(query)).map(({ href, label }) =>
    element('p', Object.assign(element('a', label), { href, rel: 'noreferrer' })),
  );
}

async function fetchSearch(indexUrl: URL): Promise<Search> {
  const response = await fetch(indexUrl);
  if (!response.ok) throw new Error(`${indexUrl} answered ${response.status}.`);
  const index: SearchIndex = await response.json();
  return { ...index, hitsFor: createSearch(index), forumWords: createForumWords(index) };
}

function statusSentence(labels: Labels, hits: readonly Hit[], query: string): string {
  const { none = '', weak = '', unknown = '', one = '', other = '' } = labels;
  const words = query.length > ECHO_LENGTH_MAX ? `${query.slice(0, ECHO_LENGTH_MAX)}…` : query;
  if (hits[0]?.isWeak) return fillPlaceholders(hits[0].isUnknownMessage ? unknown : weak, { words });
  const count = hits.length;
  const sentence = count === 0 ? none : plural(toLang(document.documentElement.lang), count, { one, other });
  return fillPlaceholders(sentence, { count, words });
}

export function handleSearchInput(host: HTMLElement, field: HTMLInputElement): void {
  const indexUrl = new URL(host.dataset.index ?? '', location.href);
  const labels: Labels = JSON.parse(host.dataset.labels ?? '{}');
  const furtherLinks = Object.assign(element('div'), { className: 'search-hand-on' });
  let loading: ReturnType<typeof fetchSearch> | undefined;
  let timer: number | undefined;
  const stops = () => [...host.querySelectorAll<HTMLElement>('input, .search-results a')];

  function show(hits: readonly Hit[], sentence: string, links: readonly HTMLElement[] = []): void {
    const items = hits.slice(0, MAX_HITS).map((hit) => hitElement(hit, indexUrl, labels));
    const list = host.querySelector('.search-results');
    list?.replaceChildren(...items);
    furtherLinks.replaceChildren(...links);
    // A reader without an answer must see the way on without scrolling past the near misses.
    list?.[hits[0]?.isWeak ? 'before' : 'after'](furtherLinks);
    host.querySelector('.search-status')?.replaceChildren(sentence);
  }

  async function answer(): Promise<void> {
    clearTimeout(timer);
    loading ??= fetchSearch(indexUrl);
    const search = await loading.catch(() => undefined);
    if (!search) {
      loading = undefined;
      return show([], labels.unavailable ?? '');
    }
    const words = field.value.trim();
    if (words === '') return show([], '');
    const hits = search.hitsFor(words);
    show(hits, statusSentence(labels, hits, words), upstreamElements(search, words, labels));
    // `search.ts` notes the query at Enter, which may come before this module has loaded.
    if (field.dataset.entered === field.value && document.activeElement === field) stops()[1]?.click();
    delete field.dataset.entered;
  }

  /** The arrow keys move the focus itself, so a screen reader reads each link and Enter follows it. */
  async function moveFocus(event: KeyboardEvent): Promise<void> {
    const at = stops().findIndex((stop) => stop.matches(':focus'));
    if (at < 0 || event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return;
    // Typing on a result continues the query.
    if (event.key.length === 1 || event.key === 'Backspace') return field.focus();
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    event.preventDefault();
    if (at === 0) await answer();
    stops()[event.key === 'ArrowDown' ? at + 1 : at - 1]?.focus();
  }

  field.addEventListener('input', () => {
    clearTimeout(timer);
    timer = window.setTimeout(answer, DEBOUNCE_MS);
  });
  field.form?.addEventListener('submit', answer);
  host.addEventListener('keydown', moveFocus);
  void answer();
}
