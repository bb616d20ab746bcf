/** Turns a path, glob or template from the source into a pattern for the files that it may name. */
import { escapeRegExp } from '../../../src/site/glossary/first-uses.ts';

/** Stands for a `${…}` of a template. No path contains this character. */
export const ANY_TEXT = '\0';

const WILDCARDS: Readonly<Record<string, string>> = {
  [ANY_TEXT]: '.*',
  '**/': '(.*/)?',
  '**': '.*',
  '*': '[^/]*',
};

/** A wildcard, or alternatives such as `{de,en}`. The group makes `split` keep it, at each odd position. */
const SPECIAL = new RegExp(`(${ANY_TEXT}|\\*\\*/|\\*\\*|\\*|\\{[^{}]*\\})`);

function translate(path: string): string {
  const parts = path.split(SPECIAL).map((part, index) => {
    if (index % 2 === 0) return escapeRegExp(part);
    return WILDCARDS[part] ?? `(${part.slice(1, -1).split(',').map(translate).join('|')})`;
  });
  return parts.join('');
}

/** A folder such as `content/docs` matches all files below it, and so the empty path matches every file. */
export function pathPattern(path: string): RegExp {
  const isFolder = path === '' || path.endsWith('/');
  return new RegExp(`^${translate(path)}${isFolder ? '' : '(/|$)'}`);
}
