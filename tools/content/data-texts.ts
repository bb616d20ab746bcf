/** Collects the reader-facing text outside the lessons: interface texts, questions, glossary and diagrams. */

import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseFrontmatter } from 'astro/markdown';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { stringsIn } from './lesson-page.ts';

const CONTENT = fileURLToPath(new URL('../../content/', import.meta.url));

interface DataText {
  /** The path relative to `content/`. */
  readonly file: string;
  readonly lang: Lang;
  readonly words: string;
}

/** The strings of one language in data that holds both under `de` and `en`. */
export function stringsOfLanguage(data: unknown, lang: Lang): readonly string[] {
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([key, value]) =>
    key === lang ? stringsIn(value) : stringsOfLanguage(value, lang),
  );
}

/** YAML as plain data. */
function readYaml(text: string): unknown {
  return parseFrontmatter(`---\n${text}\n---\n`).frontmatter;
}

function read(file: string): string {
  return readFileSync(`${CONTENT}${file}`, 'utf8');
}

/** Files with labels quoted verbatim from Proxmox VE, which are skipped. */
const QUOTED_LABELS_PREFIX = 'i18n/proxmox-ve';

/** The text of a data file, for each language that it may hold. `file` is relative to `content/`. */
export function dataTextsIn(file: string, source: string): readonly DataText[] {
  if (file.endsWith('.yaml')) {
    const data = readYaml(source);
    return LANGUAGES.map((lang) => ({ file, lang, words: stringsOfLanguage(data, lang).join('\n') }));
  }
  const words = stringsIn(JSON.parse(source)).join('\n');
  return LANGUAGES.filter((lang) => file.endsWith(`${lang}.json`)).map((lang) => ({ file, lang, words }));
}

/** Returns the text of every data file per language, except the labels quoted from Proxmox VE. */
export function dataTexts(): readonly DataText[] {
  return globSync(['i18n/**/*.json', '**/*.yaml'], { cwd: CONTENT })
    .filter((file) => !file.startsWith(QUOTED_LABELS_PREFIX))
    .sort()
    .flatMap((file) => dataTextsIn(file, read(file)));
}
