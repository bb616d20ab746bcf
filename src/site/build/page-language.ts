/**
 * Gives each page the interface texts of its own language only. The client is bundled once, with a placeholder for
 * each file in `content/i18n`. Every script that contains a placeholder, or leads to one that does, is then written
 * once per language as `name.hash.LANG.js`. This costs no request and no code at run time.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { FALLBACK_LANGUAGE, isLang, LANGUAGES, type Lang, splitLanguage } from '#i18n/language.ts';
import { reachable } from './graph.ts';
import type { SiteFiles } from './site-files.ts';

const TEXT_FILE = /\/content\/i18n\/([\w-]+)\.(\w+)\.json$/;
const PLACEHOLDER = /\b__texts_[0-9a-f]{16}\b/g;
const SCRIPT_FOLDER = '_astro/';
/** A file name with the bundler's hash, after its slash. A lookbehind would make the search several times slower. */
const SCRIPT_NAME = /\/([\w.@-]+\.[\w-]{8}\.js)\b/g;

export interface TextFile {
  readonly area: string;
  readonly lang: Lang;
  readonly texts: Readonly<Record<string, string>>;
}

/** The imported files by their placeholder. */
type TextFiles = ReadonlyMap<string, TextFile>;

/**
 * Returns the identifier that replaces a text file in the bundle. It includes a hash of the texts, so that the
 * bundler's file hashes change with them.
 */
export function placeholderOf(file: TextFile): string {
  return `__texts_${createHash('sha256').update(JSON.stringify(file)).digest('hex').slice(0, 16)}`;
}

/**
 * Returns the texts of a file that a page needs: all in its own language, and from the fallback language only those
 * that its own lacks.
 */
function neededTexts(file: TextFile, lang: Lang, files: TextFiles): TextFile['texts'] {
  if (file.lang === lang) return file.texts;
  if (file.lang !== FALLBACK_LANGUAGE) return {};
  const own = [...files.values()].find((other) => other.area === file.area && other.lang === lang);
  return Object.fromEntries(Object.entries(file.texts).filter(([key]) => own?.texts[key] === undefined));
}

interface SplitSite {
  readonly site: SiteFiles;
  /** Makes the page at `path` refer to the scripts of its language. */
  readonly linkScripts: (html: string, path: string) => string;
}

/** Replaces each script that depends on texts with a copy per language. */
export function splitByLanguage(site: SiteFiles, files: TextFiles): SplitSite {
  const scripts = new Map(
    [...site]
      .filter(([path]) => path.startsWith(SCRIPT_FOLDER) && path.endsWith('.js'))
      .map(([path, content]) => [path.slice(SCRIPT_FOLDER.length), content.toString()]),
  );
  const mentions = [...scripts].map(([name, code]) => ({
    name,
    others: new Set(code.match(SCRIPT_NAME)?.map((match) => match.slice(1))),
  }));
  const split = reachable(
    [...scripts].filter(([, code]) => code.match(PLACEHOLDER)).map(([name]) => name),
    (other) => mentions.filter(({ others }) => others.has(other)).map(({ name }) => name),
  );
  const nameIn = (lang: Lang, name: string) => (split.has(name) ? name.replace(/js$/, `${lang}.js`) : name);
  const withNames = (lang: Lang, text: string) =>
    text.replace(SCRIPT_NAME, (_, name: string) => `/${nameIn(lang, name)}`);
  const withTexts = (lang: Lang, code: string) =>
    code.replace(PLACEHOLDER, (placeholder) => {
      const file = files.get(placeholder);
      if (!file)
        throw new Error(`A script contains ${placeholder}, which stands for no file in content/i18n.`);
      return `(${JSON.stringify(neededTexts(file, lang, files))})`;
    });

  const result = new Map(site);
  for (const name of split) {
    result.delete(SCRIPT_FOLDER + name);
    for (const lang of LANGUAGES) {
      const code = withTexts(lang, withNames(lang, scripts.get(name) ?? ''));
      result.set(SCRIPT_FOLDER + nameIn(lang, name), Buffer.from(code));
    }
  }
  return { site: result, linkScripts: (html, path) => withNames(splitLanguage(path).lang, html) };
}

/** A Vite plugin that replaces each imported text file with its placeholder, and records the file in `files`. */
export function textPlaceholdersPlugin(files: Map<string, TextFile>) {
  function replaceWithPlaceholder(_code: string, id: string) {
    const [, area = '', lang] = TEXT_FILE.exec(id) ?? [];
    if (!isLang(lang)) throw new Error(`${id}: '${lang}' is not one of ${LANGUAGES.join(', ')}.`);
    const file = { area, lang, texts: JSON.parse(readFileSync(id, 'utf8')) };
    files.set(placeholderOf(file), file);
    return { code: `export default ${placeholderOf(file)};`, moduleType: 'js', moduleSideEffects: false };
  }

  return {
    name: 'quorate-text-placeholders',
    apply: 'build' as const,
    applyToEnvironment: ({ name }: { readonly name: string }) => name === 'client',
    transform: { filter: { id: TEXT_FILE }, handler: replaceWithPlaceholder },
  };
}
