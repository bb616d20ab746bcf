/** Astro's Preact integration, with the site's own renderers and without the plugins that a build does not need. */
import { fileURLToPath } from 'node:url';
import preact from '@astrojs/preact';
import type { AstroIntegration } from 'astro';

const ENTRY_POINTS = {
  serverEntrypoint: new URL('./preact-server.ts', import.meta.url),
  clientEntrypoint: fileURLToPath(new URL('../client/island-renderer.ts', import.meta.url)),
};

/** The integration's plugins that compile JSX with Babel and support hot reloading. Vite compiles JSX by itself. */
const DEV_PLUGIN = /^(vite:preact-jsx|preact:|prefresh)/;

function isDevPlugin(plugin: unknown): boolean {
  return DEV_PLUGIN.test(String(Object(plugin).name));
}

export function preactIslands(): AstroIntegration {
  const { name, hooks } = preact({ include: ['**/*.tsx'] });
  return {
    name,
    hooks: {
      ...hooks,
      'astro:config:setup': (options) =>
        hooks['astro:config:setup']?.({
          ...options,
          addRenderer: (renderer) => options.addRenderer({ ...renderer, ...ENTRY_POINTS }),
          updateConfig: (config) => {
            if (options.command !== 'build') return options.updateConfig(config);
            const plugins = config.vite?.plugins?.flat(2).filter((plugin) => !isDevPlugin(plugin));
            return options.updateConfig({ vite: { ...config.vite, plugins } });
          },
        }),
    },
  };
}
