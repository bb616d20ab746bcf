/** The release tests' build under a sub-path, with an operator's links. */
export const SUB_PATH_BUILD = {
  base: '/kurs/',
  folder: 'build/release/kurs',
  env: { LEGAL_NOTICE_URL: 'https://example.org/impressum', PRIVACY_URL: '/datenschutz.html' },
} as const;
