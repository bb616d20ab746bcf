/** Writes one offline pack per language. `widgets/study/offline/pack.ts` describes the format. */

import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { LANGUAGES } from '../../i18n/language.ts';
import { CATALOG_PATH, type PackHeader } from '../../widgets/study/offline/pack.ts';
import { filesOfLanguage, type SiteFiles } from '../build/site-files.ts';
import { withoutUnusedFonts } from './formula-fonts.ts';

/**
 * The positions at which pages are split for deduplication. Header, sidebar and inline scripts then become pieces
 * that all pages share.
 */
const PAGE_CUT =
  /(?=<(?:script|style|template|link|header|nav|details|li|svg|main|footer|section|figure|p|h\d)[ >])|(?<=<\/(?:script|style|svg)>)/;

/**
 * Matches a page's precomputed simulator state, which packs omit. It would add a tenth to the download, and a page
 * without it runs its setup instead.
 */
const PREPARED_WORLD = /<script[^>]* data-prepared-start="[^"]*">[^<]*<\/script>/;

function pack(files: SiteFiles): Buffer {
  // Latin-1 maps bytes to characters one to one, so binary files survive.
  const pieces = new Map<string, number>();
  const indexOf = (piece: string) => pieces.get(piece) ?? pieces.set(piece, pieces.size).size - 1;
  const entries = [...files].map(([path, content]) => {
    const text = content.toString('latin1');
    return [
      path,
      (path.endsWith('.html') ? text.replace(PREPARED_WORLD, '').split(PAGE_CUT) : [text]).map(indexOf),
    ] as const;
  });
  const header: PackHeader = {
    lengths: [...pieces.keys()].map(({ length }) => length),
    files: Object.fromEntries(entries),
  };
  const body = Buffer.from([...pieces.keys()].join(''), 'latin1');
  return gzipSync(Buffer.concat([Buffer.from(`${JSON.stringify(header)}\n`), body]), { level: 9 });
}

/** The packs and their catalogue, to be added to the site. */
export function offlinePacks(site: SiteFiles): SiteFiles {
  const files = new Map<string, Buffer>();
  const offers = LANGUAGES.map((lang) => {
    const content = pack(withoutUnusedFonts(filesOfLanguage(site, lang)));
    const version = createHash('sha256').update(content).digest('hex').slice(0, 16);
    const path = `offline/${lang}-${version}.bin`;
    files.set(path, content);
    return [lang, { version, path, bytes: content.length }];
  });
  return files.set(CATALOG_PATH, Buffer.from(JSON.stringify(Object.fromEntries(offers))));
}
