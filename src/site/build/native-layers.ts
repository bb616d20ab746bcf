/**
 * Keeps the layers below the widgets out of the bundle that renders the pages. Node loads their TypeScript itself,
 * which is faster than bundling two thousand modules, and the configuration has already loaded many of them. They
 * import no other layer, so no module exists twice.
 */
import { pathToFileURL } from 'node:url';

const LAYERS = 'i18n|availability|simulator|shell|course|my-cluster';
const SOURCE_FOLDER = new URL('../../', import.meta.url).href;
const IN_LAYER = new RegExp(`^(${LAYERS})/`);

export function nativeLayersPlugin() {
  return {
    name: 'quorate-native-layers',
    enforce: 'pre' as const,
    apply: 'build' as const,
    applyToEnvironment: ({ name }: { readonly name: string }) => name === 'prerender',
    resolveId: {
      filter: { id: new RegExp(`^(#|\\.\\.?/(.*/)?)(${LAYERS})/.*\\.ts$`) },
      handler(source: string, importer: string | undefined) {
        if (!importer) return undefined;
        const { href } = new URL(source.replace(/^#/, SOURCE_FOLDER), pathToFileURL(importer));
        const isInLayer = href.startsWith(SOURCE_FOLDER) && IN_LAYER.test(href.slice(SOURCE_FOLDER.length));
        return isInLayer ? { id: href, external: true } : undefined;
      },
    },
  };
}
