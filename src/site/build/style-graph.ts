/** Records which source files each built style sheet holds, and which of them a script can import. */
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

/** A minified sheet is one line. Vite adds a second while it bundles. */
export const sheetText = (file: string): string => file.split('\n', 1)[0] ?? '';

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
