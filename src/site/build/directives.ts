import type { AstroIntegration } from 'astro';

/** Registers the site's own `client:` directives. */
export function clientDirectives(): AstroIntegration {
  return {
    name: 'quorate-directives',
    hooks: {
      'astro:config:setup': ({ addClientDirective }) =>
        addClientDirective({ name: 'reached', entrypoint: './src/site/client/reached-directive.ts' }),
    },
  };
}
