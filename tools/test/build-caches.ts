/** The caches that a build leaves in a checkout. */
export const BUILD_CACHES: readonly string[] = ['.astro', 'node_modules/.astro', 'node_modules/.vite'];

/** Holds the caches of the archive's build, for the test of a second build. */
export const KEPT_CACHES = 'build/release/caches';
