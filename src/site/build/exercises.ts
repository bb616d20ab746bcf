/** Compiles the built-in exercises for pages: one module for each revision and language, and an index of them. */
import { join, resolve } from 'node:path';
import { LANGUAGES, type Lang } from '../../i18n/language.ts';
import { type CatalogEntry, readCatalog } from '../exercises/catalog.ts';
import { compileSource, LABS_FOLDER } from '../exercises/files.ts';
import { findTypeScriptTickets, ticketHeadingOf } from '../exercises/typescript-tickets.ts';

const INDEX = 'virtual:exercises';
const PREFIX = 'virtual:exercise/';

const quoted = (value: unknown) => JSON.stringify(value);
const fileOf = (...path: string[]) => quoted(resolve(...path).replaceAll('\\', '/'));

/**
 * Returns the virtual module id of an exercise. Pass `earlier` for an earlier revision; the current revision's id has
 * no number.
 */
export const exerciseModuleId = (folder: string, lang: Lang, earlier?: number): string =>
  `\0${PREFIX}${folder}${earlier === undefined ? '' : `-r${earlier}`}.${lang}`;

/** One revision of an exercise. */
interface ModuleEntry extends CatalogEntry {
  readonly revision: number;
  readonly moduleId: (lang: Lang) => string;
}

function modulesOf(entry: CatalogEntry): readonly ModuleEntry[] {
  return (entry.revisions ?? [{ revision: 1 }]).map((one, index) => ({
    ...entry,
    ...one,
    moduleId: (lang) => exerciseModuleId(entry.folder, lang, index === 0 ? undefined : one.revision),
  }));
}

/**
 * Whether the exercise needs a client module. A paper lab (one without a cluster) does not, because it is computed at
 * build time.
 */
const needsClientModule = ({ kind, source }: CatalogEntry) =>
  kind !== 'lab' || !source || source.file.start !== undefined;

/** Adds the tickets written in TypeScript to the catalogue. Each replaces the entry with the same id. */
function withTypeScriptTickets(catalog: readonly CatalogEntry[]): readonly CatalogEntry[] {
  const ids = findTypeScriptTickets(join(LABS_FOLDER, 'drills'));
  const tickets = ids.map((id): CatalogEntry => ({ id, kind: 'drill', folder: `drills/${id}` }));
  return [...catalog.filter(({ id }) => !ids.includes(id)), ...tickets];
}

function indexCode(entries: readonly ModuleEntry[]): string {
  const loaders = entries.map(({ id, revision, moduleId }) => {
    const languages = LANGUAGES.map((lang) => `${lang}: () => import(${quoted(moduleId(lang).slice(1))})`);
    return `{ id: ${quoted(id)}, revision: ${revision}, load: { ${languages.join(', ')} } }`;
  });
  return `export default [${loaders.join(',\n')}];`;
}

function exerciseCode({ id, kind, folder, source, lesson }: CatalogEntry, lang: Lang): string {
  if (!source && kind === 'drill') {
    return `import * as module from ${fileOf(LABS_FOLDER, `${folder}.ts`)};
      import { adaptTicket } from ${fileOf('src/compat/drill/adapter.ts')};
      export default adaptTicket(module, ${quoted(ticketHeadingOf(id, readCatalog(), lang))}, ${quoted(lang)});`;
  }
  if (!source) {
    return `import { lab } from ${fileOf(LABS_FOLDER, folder, 'lab.ts')};
      import { adaptLab } from ${fileOf('src/compat/labs/adapter.ts')};
      export default { adapted: adaptLab(lab, ${quoted(lang)}, ${quoted(lesson)}) };`;
  }
  const code = source.hasCode
    ? `import * as code from ${fileOf(LABS_FOLDER, folder, 'checks.ts')};`
    : 'const code = {};';
  return `${code}\nexport default { code, compiled: ${quoted(compileSource(source, lang))} };`;
}

interface HotContext<Module> {
  readonly environment: { readonly moduleGraph: { readonly idToModuleMap: ReadonlyMap<string, Module> } };
}

export function exercisesPlugin() {
  let catalog: readonly ModuleEntry[] | undefined;
  const isOwn = (id: string) => id.startsWith('\0virtual:exercise');
  return {
    name: 'quorate-exercises',
    resolveId: { filter: { id: /^virtual:exercise/ }, handler: (id: string) => `\0${id}` },
    load: {
      filter: { id: /virtual:exercise/ },
      handler(id: string) {
        catalog ??= withTypeScriptTickets(readCatalog()).flatMap(modulesOf).filter(needsClientModule);
        if (id === `\0${INDEX}`) return indexCode(catalog);
        const [code] = catalog.flatMap((entry) =>
          LANGUAGES.filter((lang) => id === entry.moduleId(lang)).map((lang) => exerciseCode(entry, lang)),
        );
        return code;
      },
    },
    hotUpdate<Module>(
      this: HotContext<Module>,
      { file, modules }: { readonly file: string; readonly modules: Module[] },
    ) {
      if (!/\/labs\/.+(\.yaml|\/checks\.ts)$/.test(file)) return undefined;
      catalog = undefined;
      const own = [...this.environment.moduleGraph.idToModuleMap].filter(([id]) => isOwn(id));
      return [...modules, ...own.map(([, module]) => module)];
    },
  };
}
