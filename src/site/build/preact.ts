/** Astro's Preact integration, without two costs that a build does not need. */
import preact from '@astrojs/preact';
import type { AstroIntegration } from 'astro';

const SERVER = new URL('./preact-server.ts', import.meta.url);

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
        hooks['astro:config:setup']?.(
          options.command === 'build'
            ? {
                ...options,
                addRenderer: (renderer) => options.addRenderer({ ...renderer, serverEntrypoint: SERVER }),
                updateConfig: ({ vite }) => {
                  const plugins = vite?.plugins?.flat(2).filter((plugin) => !isDevPlugin(plugin));
                  return options.updateConfig({ vite: { ...vite, plugins } });
                },
              }
            : options,
        ),
    },
  };
}
