/** String operations on absolute paths: join, split and normalise. */

/**
 * Returns the absolute path without `.`, `..` and repeated slashes. A relative path is resolved against `directory`.
 */
export function normalise(path: string, directory = '/'): string {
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
