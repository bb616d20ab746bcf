/** Compiles the built-in exercises for pages: one module for each revision and language, and an index of them. */
import { resolve } from 'node:path';
import { DEMO_ID } from '../../course/exercise/play.ts';
import { LANGUAGES, type Lang } from '../../i18n/language.ts';
import { type CatalogEntry, readCatalog } from '../exercises/catalog.ts';
import { compileSource, LABS_FOLDER } from '../exercises/files.ts';

const INDEX = 'virtual:exercises';
const DEMO_LISTS = 'virtual:exercise-demo-lists';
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
  return entry.revisions.map((one, index) => ({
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
  kind !== 'lab' || source.file.start !== undefined;

function indexCode(entries: readonly ModuleEntry[]): string {
  const loaders = entries.map(({ id, revision, moduleId }) => {
    const languages = LANGUAGES.map((lang) => `${lang}: () => import(${quoted(moduleId(lang).slice(1))})`);
    return `{ id: ${quoted(id)}, revision: ${revision}, load: { ${languages.join(', ')} } }`;
  });
  return `export default [${loaders.join(',\n')}];`;
}

function exerciseCode({ folder, source }: CatalogEntry, lang: Lang): string {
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
        catalog ??= readCatalog().flatMap(modulesOf).filter(needsClientModule);
        if (id === `\0${INDEX}`) return indexCode(catalog);
        if (id === `\0${DEMO_LISTS}`)
          return `export default ${quoted(catalog.find((entry) => entry.id === DEMO_ID)?.source.file.lists)};`;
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
