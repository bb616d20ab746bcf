import 'astro';

declare module 'astro' {
  interface AstroClientDirectives {
    /**
     * Hydrates an island once the reader scrolls to it, points at it or focuses it. See
     * `client/reached-directive.ts`.
     */
    'client:reached'?: boolean;
  }
}
