/** Finds the tickets that are written in TypeScript. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Heading } from '../../compat/drill/adapter.ts';
import { textsIn } from '../../course/exercise/compile.ts';
import type { Lang } from '../../i18n/language.ts';
import type { CatalogEntry } from './catalog.ts';

/** The name of each file in the folder that exports a ticket. The name is the ticket's id. */
export function findTypeScriptTickets(folder: string): readonly string[] {
  return globSync('*.ts', { cwd: folder })
    .filter((name) => /^export const ticket\b/m.test(readFileSync(join(folder, name), 'utf8')))
    .map((name) => basename(name, '.ts'))
    .sort();
}

/** A changed copy of a released ticket keeps the title of the folder that it replaces. */
export function headingOf(id: string, catalog: readonly CatalogEntry[], lang: Lang): Heading {
  const replaced = catalog.find(({ folder }) => folder === `drills/${id}`)?.source;
  const { title = id, intro = '' } = replaced ? textsIn(replaced.file, lang) : {};
  return { id, title, teaser: intro };
}
