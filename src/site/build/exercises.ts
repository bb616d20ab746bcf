/** Compiles the built-in exercises for pages: one module for each revision and language, and an index of them. */
import { resolve } from 'node:path';
import { DEMO_ID } from '#course/exercise/play.ts';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { type CatalogEntry, readCatalog } from '../exercises/catalog.ts';
import { compileSource, LABS_FOLDER } from '../exercises/files.ts';
import type { GeneratedModules } from './generated-modules.ts';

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
  `${PREFIX}${folder}${earlier === undefined ? '' : `-r${earlier}`}.${lang}`;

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
    const languages = LANGUAGES.map((lang) => `${lang}: () => import(${quoted(moduleId(lang))})`);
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

let catalog: readonly ModuleEntry[] | undefined;

export const exerciseModules: GeneratedModules = {
  ids: /virtual:exercise/,
  source(id) {
    catalog ??= readCatalog().flatMap(modulesOf).filter(needsClientModule);
    if (id === INDEX) return indexCode(catalog);
    if (id === DEMO_LISTS)
      return `export default ${quoted(catalog.find((entry) => entry.id === DEMO_ID)?.source.file.lists)};`;
    const [code] = catalog.flatMap((entry) =>
      LANGUAGES.filter((lang) => id === entry.moduleId(lang)).map((lang) => exerciseCode(entry, lang)),
    );
    return code;
  },
  onChange(file) {
    const isExercise = /\/labs\/.+(\.yaml|\/checks\.ts)$/.test(file);
    if (isExercise) catalog = undefined;
    return isExercise;
  },
};
