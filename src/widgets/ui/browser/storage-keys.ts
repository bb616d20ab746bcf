/** The storage keys that several modules need. Inline scripts bundle this file, so it must import nothing. */
export const INPUT_MODE_KEY = 'quorate-input-mode';
export const RELEASE_KEY = 'quorate-release';
/** Followed by the site's base path. */
export const PROGRESS_KEY_PREFIX = 'quorate.record ';
