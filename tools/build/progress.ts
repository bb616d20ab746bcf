/** The phases of a build, which `npm start` shows instead of Astro's log. */
import type { AstroIntegration } from 'astro';

export const PHASES = [
  'Reading the content',
  'Bundling the code',
  'Writing the pages',
  'Adding search and offline copies',
] as const;

export type Phase = (typeof PHASES)[number];

function report(phase: Phase): void {
  process.send?.(phase);
}

/** Creates the Astro integration that reports each phase to the parent process, if that listens. */
export function buildProgress(): AstroIntegration {
  return {
    name: 'quorate-progress',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => {
        report('Reading the content');
        const plugin = {
          name: 'quorate-progress',
          applyToEnvironment: ({ name }: { readonly name: string }) => name === 'client',
          writeBundle: () => report('Writing the pages'),
        };
        updateConfig({ vite: { plugins: [plugin] } });
      },
      'astro:build:start': () => report('Bundling the code'),
      'astro:build:generated': () => report('Adding search and offline copies'),
    },
  };
}
