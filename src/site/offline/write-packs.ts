/** Writes one offline pack per language. `widgets/study/offline/pack.ts` describes the format. */

import { createHash } from 'node:crypto';
import { extname } from 'node:path';
import { promisify } from 'node:util';
import { gzip, gzipSync } from 'node:zlib';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { CATALOG_PATH, type PackHeader } from '#widgets/study/offline/pack.ts';
import { filesOfLanguage, type SiteFiles } from '../build/site-files.ts';
import { withoutUnusedFonts } from './formula-fonts.ts';

/**
 * The positions at which pages are split for deduplication. Header, sidebar and inline scripts then become pieces
 * that all pages share.
 */
const PAGE_CUT =
  /(?=<(?:script|style|template|link|header|nav|details|li|svg|main|footer|section|figure|div|astro-island|pre|label|p|h\d)[ >])|(?<=<\/(?:script|style|svg)>)/;

const PREPARED_WORLD = /<script[^>]* data-prepared-start="[^"]*">[^<]*<\/script>/;
/** Matches a workbench's island and its other first views, and captures the island's tags and the loading view. */
const FIRST_VIEWS =
  /(<astro-island [^>]*>)(?:(?!<astro-island ).)*?((?:<!--astro:end-->)?<\/astro-island>)\s*<div hidden data-first-views.*? data-view="loading">(.*?)<\/script>\s*<\/div>/s;

/**
 * Removes what only speeds up a workbench's start, because it would add a fifth to the download. The page then shows
 * its loading view and runs its setup.
 */
function withoutPreparedStart(html: string): string {
  const page = html.replace(PREPARED_WORLD, '');
  return page.includes('<div hidden data-first-views') ? page.replace(FIRST_VIEWS, '$1$3$2') : page;
}

/** Enough of a piece to hold its tag and class. */
const OPENING_LENGTH = 24;

/** Puts pieces of the same kind side by side, because gzip finds repetitions only within 32 kB. */
function groupedByOpening(pieces: readonly string[]): readonly string[] {
  return [...Map.groupBy(pieces, (piece) => piece.slice(0, OPENING_LENGTH))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([, group]) => group);
}

/** Returns one language's pack before compression. */
function pack(site: SiteFiles, lang: Lang): Buffer {
  const files = [...withoutUnusedFonts(filesOfLanguage(site, lang))].map(([path, content]) => {
    // Latin-1 maps bytes to characters one to one, so binary files survive.
    const text = content.toString('latin1');
    const isPage = path.endsWith('.html');
    return { path, isPage, parts: isPage ? withoutPreparedStart(text).split(PAGE_CUT) : [text] };
  });
  const ofAssets = files
    .filter(({ isPage }) => !isPage)
    .sort((a, b) => extname(a.path).localeCompare(extname(b.path), 'en'))
    .flatMap(({ parts }) => parts);
  const ofPages = files.filter(({ isPage }) => isPage).flatMap(({ parts }) => parts);
  const pieces = [...new Set([...ofAssets, ...groupedByOpening(ofPages)])];
  const indexes = new Map(pieces.map((piece, index) => [piece, index]));
  const header: PackHeader = {
    lengths: pieces.map(({ length }) => length),
    files: Object.fromEntries(
      files.map(({ path, parts }) => [path, parts.flatMap((part) => indexes.get(part) ?? [])]),
    ),
  };
  return Buffer.concat([Buffer.from(`${JSON.stringify(header)}\n`), Buffer.from(pieces.join(''), 'latin1')]);
}

function withCatalog(packs: readonly (readonly [Lang, Buffer])[]): SiteFiles {
  const files = new Map<string, Buffer>();
  const offers = packs.map(([lang, content]) => {
    const version = createHash('sha256').update(content).digest('hex').slice(0, 16);
    const path = `offline/${lang}-${version}.bin`;
    files.set(path, content);
    return [lang, { version, path, bytes: content.length }];
  });
  return files.set(CATALOG_PATH, Buffer.from(JSON.stringify(Object.fromEntries(offers))));
}

const COMPRESSION = { level: 9 };

/** The packs and their catalogue, to be added to the site. */
export function offlinePacks(site: SiteFiles): SiteFiles {
  return withCatalog(LANGUAGES.map((lang) => [lang, gzipSync(pack(site, lang), COMPRESSION)]));
}

/** The same, compressed on other threads. */
export async function offlinePacksInBackground(site: SiteFiles): Promise<SiteFiles> {
  const packs = LANGUAGES.map(async (lang) => {
    const plain = pack(site, lang);
    // With room for the whole result, zlib does not have to wait for this thread after each chunk.
    return [lang, await promisify(gzip)(plain, { ...COMPRESSION, chunkSize: plain.length })] as const;
  });
  return withCatalog(await Promise.all(packs));
}
