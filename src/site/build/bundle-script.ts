/** Bundles code that runs outside Astro's module scripts into classic scripts. */
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';
import { cached, moduleId } from './graph.ts';

async function bundle(input: string, base: string, entryCode?: string): Promise<string> {
  const { output } = await build({
    input,
    write: false,
    plugins: entryCode
      ? {
          name: 'entry',
          resolveId: (id) => (id === input ? id : null),
          load: (id) => (id === input ? entryCode : null),
        }
      : [],
    transform: { define: { 'import.meta.env.BASE_URL': JSON.stringify(`${base}/`) } },
    output: { format: 'iife', minify: true },
  });
  return output[0].code.trim();
}

/** Bundles a module and its imports into one file. */
export const bundleScript = async (entry: URL, base = ''): Promise<Buffer> =>
  Buffer.from(await bundle(fileURLToPath(entry), base));

/** Returns the text of an inline script that calls the default export of the module at this path from the project's root. */
export const inlineScript = cached((path) =>
  bundle('inline-script', '', `import run from ${JSON.stringify(moduleId(path))}; run();`),
);
