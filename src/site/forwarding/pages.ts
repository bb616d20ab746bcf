/**
 * The pages at the addresses of merged pages. They are plain files, so they lead on from any server, from the
 * offline copy and in an LMS.
 */
import { LANGUAGES, type Lang, languageFolder } from '#i18n/language.ts';
import { bundleScript } from '../build/bundle-script.ts';
import { escapeMarkup } from '../build/portable.ts';
import type { SiteFiles } from '../build/site-files.ts';
import { hostingTexts } from '../hosting-texts.ts';
import { type Forwarding, forwardings } from './forwardings.ts';

function forwardingPage(forwarding: Forwarding, lang: Lang, base: string, script: string): string {
  const { page, successorPage, fragment = '' } = forwarding;
  const folder = languageFolder(lang);
  const href = `${base}${folder}${successorPage}/${fragment}`;
  const title = escapeMarkup(forwarding.title);
  return `<!doctype html>
<html lang="${lang}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} | Quorate</title><meta name="robots" content="noindex"><meta name="color-scheme" content="light dark">
<link rel="icon" href="${base}favicon.svg">
<noscript><meta http-equiv="refresh" content="0; url=${href}"></noscript></head>
<body data-from="${page}" data-to="${successorPage}" data-language-folder="${folder}">
<main><p>${escapeMarkup(hostingTexts(lang)('mergedPage'))} <a href="${href}">${title}</a></p></main>
<script>${script}</script>
</body></html>
`;
}

/** @param base The site's path, with a slash at both ends. */
export async function forwardingPages(base: string): Promise<SiteFiles> {
  const script = (await bundleScript(new URL('./script.ts', import.meta.url))).toString();
  return new Map(
    LANGUAGES.flatMap((lang) =>
      forwardings(lang).map((forwarding) => [
        `${languageFolder(lang)}${forwarding.page}/index.html`,
        Buffer.from(forwardingPage(forwarding, lang, base, script)),
      ]),
    ),
  );
}
