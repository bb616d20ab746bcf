/**
 * Gives the exercise schema a copy of zod's core for itself. `zod` and `zod/mini` share that core, and a module is never
 * split. So every page that reads a saved run would also download the 15 kB that only an exercise file needs.
 */
const MARK = '?full';

interface Resolver {
  resolve(source: string, importer?: string): Promise<{ readonly id: string } | null>;
}

export function zodCopyPlugin() {
  return {
    name: 'quorate-zod-copy',
    apply: 'build' as const,
    enforce: 'pre' as const,
    applyToEnvironment: ({ name }: { readonly name: string }) => name === 'client',
    resolveId: {
      filter: { id: /^zod$|^\.\.?\/.*\.js$/ },
      async handler(this: Resolver, source: string, importer?: string) {
        if (source !== 'zod' && !importer?.endsWith(MARK)) return undefined;
        const resolved = await this.resolve(source, importer?.replace(MARK, ''));
        return resolved && { ...resolved, id: resolved.id + MARK };
      },
    },
  };
}
