/**
 * Reads data files in `content/` on demand. Build plugins need this to pick up edits, because the dev server never
 * reloads modules that its configuration imports.
 */
import { readFileSync } from 'node:fs';
import * as z from 'zod/mini';

// zod/mini has no default messages of its own.
z.config(z.locales.en());

function parseFile<T>(path: string, text: string, parse: (text: string) => T): T {
  try {
    // The YAML parser does not end a line at a lone CR, and would take the whole file for its first comment.
    return parse(text.replace(/^\ufeff+/, '').replace(/\r+\n|\r/g, '\n'));
  } catch (error) {
    if (!(error instanceof Error) || error.message.startsWith(path)) throw error;
    const line = 'line' in error ? `:${error.line}` : '';
    throw new Error(
      `${path}${line}:\n${error instanceof z.core.$ZodError ? z.prettifyError(error) : error.message}`,
    );
  }
}

/**
 * A function that returns the file's current data. It parses again only after the text has changed, and its
 * errors name the file.
 * @param path Relative to the project's root, where every build, tool and test starts.
 */
export function contentFile<T>(path: string, parse: (text: string) => T): () => T {
  let last: { readonly text: string; readonly data: T } | undefined;
  return () => {
    const text = readFileSync(path, 'utf8');
    if (last?.text !== text) last = { text, data: parseFile(path, text, parse) };
    return last.data;
  };
}
