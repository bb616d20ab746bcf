/** Finds the incident drill tickets that are written in TypeScript instead of YAML. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Heading } from '../../compat/drill/adapter.ts';
import { textsIn } from '../../course/exercise/compile.ts';
import type { Lang } from '../../i18n/language.ts';
import type { CatalogEntry } from './catalog.ts';

/** Returns the ids of the TypeScript tickets in a folder: the base name of each file that exports `ticket`. */
export function findTypeScriptTickets(folder: string): readonly string[] {
  return globSync('*.ts', { cwd: folder })
    .filter((name) => /^export const ticket\b/m.test(readFileSync(join(folder, name), 'utf8')))
    .map((name) => basename(name, '.ts'))
    .sort();
}

/**
 * Returns the title and teaser for a TypeScript ticket. They come from the built-in YAML ticket with the same id,
 * which it replaces. If there is none, the id serves as the title.
 */
export function ticketHeadingOf(id: string, catalog: readonly CatalogEntry[], lang: Lang): Heading {
  const replaced = catalog.find(({ folder }) => folder === `drills/${id}`)?.source;
  const { title = id, intro = '' } = replaced ? textsIn(replaced.file, lang) : {};
  return { id, title, teaser: intro };
}
