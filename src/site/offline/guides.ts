/**
 * Keeps an outdated offline copy from giving advice for a real cluster. This runs in the service worker, which the
 * browser updates by itself, so it also covers copies whose pages come from an earlier release.
 */
import { type Lang, languageFolder, splitLanguage } from '#i18n/language.ts';
import type { OfflineCopies } from '#widgets/study/offline/copies.ts';
import { offlineTexts } from '#widgets/study/offline/texts.ts';

/** Matches the pages that people follow on a real cluster, such as `how-to/node-down/` and `tools/vdev-expansion/`. */
const GUIDE = /^(how-to|tools|my-cluster|cheat-sheet)\//;

/** During an incident, the network may drop requests without an answer, and the guide must still open soon. */
const CHECK_LIMIT_MS = 2000;
/** The page gets a longer timeout, because the server has usually just answered the update check. */
const PAGE_LIMIT_MS = 5000;

/** The styles are inline, because the page's style sheets may come from any release. */
const WARNING_STYLE = 'margin:0;padding:.5rem 1rem;background:#fbf0dc;color:#141b24;font-size:1rem';
/** The title stays in view, because a link may open the guide halfway down. It fits into the gap above an anchor. */
const TITLE_STYLE =
  'position:sticky;top:calc(var(--sl-nav-height) + var(--sl-mobile-toc-height));z-index:2;margin:0;padding:0 1rem;background:#865000;color:#fff;font-size:1rem;font-weight:600;line-height:1.5rem';

/** `path` is relative to the site's root. */
export const isGuide = (path: string) => GUIDE.test(splitLanguage(path).rest);

/** Resolves to undefined if the request fails or takes too long. */
function within<T>(limitMs: number, request: Promise<T>): Promise<T | undefined> {
  const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, limitMs));
  return Promise.race([request.catch(() => undefined), timeout]);
}

async function download(url: string): Promise<Response | undefined> {
  const response = await fetch(url, { cache: 'no-cache', redirect: 'error' });
  // Wait for the whole page, because the copy cannot replace half of one.
  await response.clone().blob();
  return response.ok ? response : undefined;
}

async function withWarning(page: Response, lang: Lang, root: string): Promise<Response> {
  const text = offlineTexts(lang);
  const link = `<a href="${root}${languageFolder(lang)}offline/" style="color:inherit">${text('notice.open')}</a>`;
  const title = `<p style="${TITLE_STYLE}">${text('outdatedGuide.title')}</p>`;
  const warning = `<p role="alert" data-outdated-guide style="${WARNING_STYLE}">${text('outdatedGuide')} ${link}</p>`;
  const html = (await page.text()).replace(/<main[^>]*>/, (tag) => tag + title + warning);
  return new Response(html, { headers: page.headers });
}

/** Returns the saved guide if it is current, else the server's, else the saved one with a warning. `check` finds updates. */
export async function currentGuide(
  copies: OfflineCopies,
  path: string,
  saved: Response,
  check: Promise<readonly Lang[]>,
): Promise<Response> {
  const { lang } = splitLanguage(path);
  const isOutdated =
    (await within(CHECK_LIMIT_MS, check))?.includes(lang) ?? (await copies.isKnownOutdated(lang));
  if (!isOutdated) return saved;
  return (await within(PAGE_LIMIT_MS, download(copies.root + path))) ?? withWarning(saved, lang, copies.root);
}

/** Returns the data that a guide's scripts read, such as the search index, from the same release as the guide. */
export async function currentData(
  copies: OfflineCopies,
  guide: string,
  path: string,
  saved: Response,
): Promise<Response> {
  if (!(await copies.isKnownOutdated(splitLanguage(guide).lang))) return saved;
  return (await within(PAGE_LIMIT_MS, download(copies.root + path))) ?? saved;
}
