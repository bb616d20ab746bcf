/** Reads, writes and filters the files of a built site in memory. */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { LANGUAGES, type Lang, splitLanguage } from '#i18n/language.ts';
import { INDEX_FILE } from '../search/index-file.ts';

/** Content by path. Paths are relative to the site's root and use forward slashes. */
export type SiteFiles = ReadonlyMap<string, Buffer>;

export function readSite(folder: string): SiteFiles {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll('\\', '/'));
  return new Map(paths.sort().map((path) => [path, readFileSync(join(folder, path))]));
}

export function writeSite(folder: string, files: SiteFiles): void {
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

/** Returns the site with `change` applied to every page. */
export function mapPages(site: SiteFiles, change: (html: string, path: string) => string): SiteFiles {
  const files = new Map(site);
  for (const [path, content] of site)
    if (path.endsWith('.html')) files.set(path, Buffer.from(change(content.toString(), path)));
  return files;
}

/** Matches files that downloadable copies omit: older font formats, and files that only matter on a web server. */
const NOT_FOR_LEARNERS =
  /\.(ttf|woff)$|^embed[/.]|^previews\/|^_astro\/powerpoint\.|^(404\.html|service-worker\.js|sitemap.*)$/;

const SCRIPT_LANGUAGE = new RegExp(`\\.(${LANGUAGES.join('|')})\\.js$`);

function isFor(lang: Lang, path: string): boolean {
  if (path.startsWith('_astro/')) return (SCRIPT_LANGUAGE.exec(path)?.[1] ?? lang) === lang;
  if (!path.includes('/') && !path.endsWith('.html') && path !== INDEX_FILE) return true;
  return splitLanguage(path).lang === lang;
}

/**
 * Matches the folder of the demo's precomputed steps, which would double the size of a downloadable copy. If this
 * path is removed from a page, the page seeks by replaying the demo.
 */
const DEMO_STEPS = /demo-steps\/[0-9a-f]{16}/g;

/** Matches the tags for link previews, whose pictures a downloadable copy omits. */
const PREVIEW_TAGS = /<meta (?:property="og:|name="twitter:)[^"]*" content="[^"]*"\/?>/g;

/** Latin-1 maps bytes to characters one to one, so the rest of the page stays as it is. */
const forCopy = (page: Buffer) =>
  Buffer.from(page.toString('latin1').replace(DEMO_STEPS, '').replace(PREVIEW_TAGS, ''), 'latin1');

/** The files that a learner needs to take the course in one language. */
export function filesOfLanguage(site: SiteFiles, lang: Lang): SiteFiles {
  const files = [...site].filter(
    ([path]) =>
      !NOT_FOR_LEARNERS.test(splitLanguage(path).rest) && !path.match(DEMO_STEPS) && isFor(lang, path),
  );
  return new Map(files.map(([path, content]) => [path, path.endsWith('.html') ? forCopy(content) : content]));
}
