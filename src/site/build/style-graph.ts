/** Records which source files each built style sheet holds, and which of them a script can import. */
import { parse } from 'postcss';
import type { OutputBundle, PluginContext } from 'rolldown';

export interface StyleGraph {
  /** The source modules of each built sheet, by its text. */
  readonly sources: Map<string, readonly string[]>;
  /** The modules of each of the client's scripts, by its file name. */
  readonly modules: Map<string, readonly string[]>;
  /** The static and dynamic imports of each of the client's modules. */
  readonly imports: Map<string, readonly string[]>;
}

export const emptyStyleGraph = (): StyleGraph => ({
  sources: new Map(),
  modules: new Map(),
  imports: new Map(),
});

/** A sheet without the space and comments between its rules, which Vite and Astro add. Licence comments stay. */
export function sheetText(css: string): string {
  const sheet = parse(css);
  for (const node of [...sheet.nodes])
    if (node.type === 'comment' && !node.text.startsWith('!')) node.remove();
  for (const node of sheet.nodes) node.raws.before = '';
  sheet.raws = { after: '', semicolon: true };
  return sheet.toString();
}

/** Splits the text of a `<style>` into the built sheets that Astro has joined. Undefined if it holds anything else. */
export function joinedSheets(text: string, graph: StyleGraph): readonly string[] | undefined {
  if (text === '') return [];
  const candidates = [...graph.sources.keys()].filter((sheet) => sheet !== '' && text.startsWith(sheet));
  for (const sheet of candidates.sort((a, b) => b.length - a.length)) {
    const rest = joinedSheets(text.slice(sheet.length), graph);
    if (rest) return [sheet, ...rest];
  }
  return undefined;
}

function recordSheets(bundle: OutputBundle, { sources }: StyleGraph): void {
  for (const chunk of Object.values(bundle)) {
    if (chunk.type !== 'chunk') continue;
    const styles = chunk.moduleIds.filter((id) => id.endsWith('.css'));
    for (const name of chunk.viteMetadata?.importedCss ?? []) {
      const sheet = bundle[name];
      if (sheet?.type === 'asset') sources.set(sheetText(Buffer.from(sheet.source).toString()), styles);
    }
  }
}

function recordScripts(bundle: OutputBundle, context: PluginContext, graph: StyleGraph): void {
  for (const chunk of Object.values(bundle))
    if (chunk.type === 'chunk')
      graph.modules.set(chunk.fileName, chunk.moduleIds.concat(chunk.facadeModuleId ?? []));
  for (const id of context.getModuleIds()) {
    const info = context.getModuleInfo(id);
    if (info) graph.imports.set(id, [...info.importedIds, ...info.dynamicallyImportedIds]);
  }
}

/** A Vite plugin that fills `graph`. It runs before Astro inlines small sheets and deletes their files. */
export function styleGraphPlugin(graph: StyleGraph) {
  return {
    name: 'quorate-style-graph',
    generateBundle: {
      order: 'pre' as const,
      handler(this: PluginContext, _options: unknown, bundle: OutputBundle) {
        recordSheets(bundle, graph);
        if (this.environment.name === 'client') recordScripts(bundle, this, graph);
      },
    },
  };
}
