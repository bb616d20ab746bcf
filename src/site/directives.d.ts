import 'astro';

declare module 'astro' {
  interface AstroClientDirectives {
    /** See `client/reached-directive.ts`. */
    'client:reached'?: boolean;
  }
}
