/** The base path of the portable build. Packaging replaces it with the real one. */
export const BASE_PLACEHOLDER = '/quorate-base-placeholder';
