/**
 * Reads data files in `content/` on demand. Build plugins need this to pick up edits, because the dev server never
 * reloads modules that its configuration imports.
 */
import { readFileSync } from 'node:fs';

/**
 * A function that returns the file's current data. It parses again only after the text has changed.
 * @param path Relative to the project's root, where every build, tool and test starts.
 */
export function contentFile<T>(path: string, parse: (text: string) => T): () => T {
  let last: { readonly text: string; readonly data: T } | undefined;
  return () => {
    const text = readFileSync(path, 'utf8');
    if (last?.text !== text) last = { text, data: parse(text) };
    return last.data;
  };
}
