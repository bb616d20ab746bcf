import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

/** Bundles a module and its imports into one classic script, for code that runs outside Astro's pages. */
export async function bundleScript(entry: URL, base = ''): Promise<Buffer> {
  const { output } = await build({
    input: fileURLToPath(entry),
    write: false,
    transform: { define: { 'import.meta.env.BASE_URL': JSON.stringify(`${base}/`) } },
    output: { format: 'iife', minify: true },
  });
  return Buffer.from(output[0].code);
}
