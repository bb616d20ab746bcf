/**
 * Restores style sheets that dynamic imports need. Astro inlines a small style sheet into its pages and deletes the
 * file, but a dynamic import may still request it and would fail.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

type Source = string | Uint8Array;
type Bundle = Readonly<Record<string, { readonly source?: Source; readonly code?: string }>>;

export function importedStylesPlugin() {
  const sheets = new Map<string, Source>();
  return {
    name: 'quorate-imported-styles',
    apply: 'build' as const,
    applyToEnvironment: ({ name }: { readonly name: string }) => name === 'client',
    generateBundle: {
      order: 'pre' as const,
      handler(_options: unknown, bundle: Bundle) {
        for (const [name, { source }] of Object.entries(bundle))
          if (name.endsWith('.css') && source !== undefined) sheets.set(name, source);
      },
    },
    async writeBundle({ dir = '' }: { readonly dir?: string | undefined }, bundle: Bundle) {
      const kept = new Set(Object.keys(bundle));
      const scripts = Object.values(bundle).flatMap(({ code }) => code ?? []);
      for (const [name, source] of sheets)
        if (!kept.has(name) && scripts.some((code) => code.includes(name)))
          await writeFile(join(dir, name), source);
    },
  };
}
