/**
 * Gives each page the interface texts of its own language only. The client is bundled once, with a placeholder for
 * each file in `content/i18n`. Every script that contains a placeholder, or leads to one that does, is then written
 * once per language as `name.hash.LANG.js`. This costs no request and no code at run time.
 */
import { createHash } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { FALLBACK_LANGUAGE, isLang, LANGUAGES, type Lang, splitLanguage } from '../../i18n/language.ts';
import { reachable } from './chunk-rules.ts';
import { readSite, type SiteFiles, writeSite } from './site-files.ts';

const TEXT_FILE = /\/content\/i18n\/([\w-]+)\.(\w+)\.json$/;
const PLACEHOLDER = /\b__texts_[0-9a-f]{16}\b/g;
const SCRIPT_FOLDER = '_astro/';
/** A file name with the bundler's hash. */
const SCRIPT_NAME = /(?<=\/)[\w.@-]+\.[\w-]{8}\.js\b/g;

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

/**
 * Creates a copy per language of each script that depends on texts, and updates the pages. Returns the files to write
 * and the scripts that they replace.
 */
export function splitByLanguage(site: SiteFiles, files: TextFiles) {
  const scripts = new Map(
    [...site]
      .filter(([path]) => path.startsWith(SCRIPT_FOLDER) && path.endsWith('.js'))
      .map(([path, content]) => [path.slice(SCRIPT_FOLDER.length), content.toString()]),
  );
  const mentions = [...scripts].map(([name, code]) => ({ name, others: new Set(code.match(SCRIPT_NAME)) }));
  const split = reachable(
    [...scripts].filter(([, code]) => code.match(PLACEHOLDER)).map(([name]) => name),
    (other) => mentions.filter(({ others }) => others.has(other)).map(({ name }) => name),
  );
  const nameIn = (lang: Lang, name: string) => (split.has(name) ? name.replace(/js$/, `${lang}.js`) : name);
  const withNames = (lang: Lang, text: string) => text.replace(SCRIPT_NAME, (name) => nameIn(lang, name));
  const withTexts = (lang: Lang, code: string) =>
    code.replace(PLACEHOLDER, (placeholder) => {
      const file = files.get(placeholder);
      if (!file)
        throw new Error(`A script contains ${placeholder}, which stands for no file in content/i18n.`);
      return `(${JSON.stringify(neededTexts(file, lang, files))})`;
    });

  const written = new Map<string, Buffer>();
  for (const lang of LANGUAGES) {
    for (const name of split) {
      const code = withTexts(lang, withNames(lang, scripts.get(name) ?? ''));
      written.set(SCRIPT_FOLDER + nameIn(lang, name), Buffer.from(code));
    }
  }
  for (const [path, content] of site) {
    if (path.endsWith('.html'))
      written.set(path, Buffer.from(withNames(splitLanguage(path).lang, content.toString())));
  }
  return { written, replaced: [...split].map((name) => SCRIPT_FOLDER + name) };
}

/**
 * Creates the Astro integration. It must run after every integration that adds scripts to pages, and before those
 * that copy or hash pages.
 */
export function pageLanguage(): AstroIntegration {
  const files = new Map<string, TextFile>();

  function replaceWithPlaceholder(id: string) {
    const [, area = '', lang] = TEXT_FILE.exec(id) ?? [];
    if (!isLang(lang)) throw new Error(`${id}: '${lang}' is not one of ${LANGUAGES.join(', ')}.`);
    const file = { area, lang, texts: JSON.parse(readFileSync(id, 'utf8')) };
    files.set(placeholderOf(file), file);
    return { code: `export default ${placeholderOf(file)};`, moduleType: 'js', moduleSideEffects: false };
  }

  return {
    name: 'quorate-page-language',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => {
        updateConfig({
          vite: {
            plugins: [
              {
                name: 'quorate-text-placeholders',
                apply: 'build',
                applyToEnvironment: ({ name }) => name === 'client',
                transform: { filter: { id: TEXT_FILE }, handler: (_code, id) => replaceWithPlaceholder(id) },
              },
            ],
          },
        });
      },
      'astro:build:done': ({ dir, logger }) => {
        const root = fileURLToPath(dir);
        const { written, replaced } = splitByLanguage(readSite(root), files);
        writeSite(root, written);
        for (const path of replaced) rmSync(join(root, path));
        logger.info(`${replaced.length} scripts written per language`);
      },
    },
  };
}
