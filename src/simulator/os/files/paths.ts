/** String operations on absolute paths: join, split and normalise. */

/** Matches an empty name, `.` or `..` in an absolute path. */
const REDUNDANT_NAME = /\/\.{0,2}(?:\/|$)/;

/**
 * Returns the absolute path without `.`, `..` and repeated slashes. A relative path is resolved against `directory`.
 */
export function normalise(path: string, directory = '/'): string {
  if (path.startsWith('/') && !REDUNDANT_NAME.test(path)) return path;
  const names: string[] = [];
  for (const name of (path.startsWith('/') ? path : `${directory}/${path}`).split('/')) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return `/${names.join('/')}`;
}

/** The parent directory of a normalised path. The parent of `/` is `/`. */
export function parentOf(path: string): string {
  return path.slice(0, Math.max(1, path.lastIndexOf('/')));
}

/** The path of a name in a directory. */
export function join(directory: string, name: string): string {
  return directory === '/' ? `/${name}` : `${directory}/${name}`;
}
