import { globSync, readFileSync } from 'node:fs';

/**
 * The files that only re-export under a released path. Each begins with a deprecation comment that names its
 * replacement.
 * @type {readonly string[]}
 */
export const ALIAS_FILES = globSync('{src,labs}/**/*.{ts,tsx}')
  .filter((file) => /^\/\*\*[\s*]*@deprecated /.test(readFileSync(file, 'utf8')))
  .map((file) => file.replaceAll('\\', '/'))
  .sort();
