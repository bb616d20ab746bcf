/** Pathname expansion (globbing). */

import { listDirectory, type PathContext, statFile } from './files.ts';
import { matchesGlob } from './language/patterns.ts';

/** Whether the path segment contains an unescaped wildcard. */
function isPattern(segment: string): boolean {
  return /(^|[^\\])(\\\\)*[*?[]/.test(segment);
}

function withoutBackslashes(segment: string): string {
  return segment.replace(/\\(.)/g, '$1');
}

/** Names that match the pattern. Hidden ones match only if it begins with a dot. */
function namesMatching(names: readonly string[], segment: string): string[] {
  const showsHidden = segment.startsWith('.') || segment.startsWith('\\.');
  return names.filter((name) => name.startsWith('.') === showsHidden && matchesGlob(segment, name));
}

/** Matching paths in the order of `ls`; empty if none match. Backslashes escape characters. */
export function filesMatching(context: PathContext, pattern: string): string[] {
  const segments = pattern.split('/');
  let found = [segments[0] === '' ? '' : undefined];
  for (const [index, segment] of segments.entries()) {
    if (index === 0 && segment === '') continue;
    found = found.flatMap((base) => {
      const prefix = base === undefined ? '' : `${base}/`;
      if (!isPattern(segment)) {
        const path = prefix + withoutBackslashes(segment);
        return segment === '' || statFile(context, path, false).ok ? [path] : [];
      }
      const names = listDirectory(context, prefix === '' ? '.' : prefix);
      return names.ok ? namesMatching(names.value, segment).map((name) => prefix + name) : [];
    });
  }
  return found.filter((path) => path !== undefined).sort();
}
