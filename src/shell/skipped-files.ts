/** Finds the files that a command would reach on a real host without naming them, but that are not simulated. */
import type { Lang } from '#i18n/language.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { type PathContext, realPath, statFile } from './files.ts';
import { matchesGlob } from './language/patterns.ts';
import { listedFiles } from './unsimulated-files.ts';

const NAMES_MAX = 3;

function skippedFiles(context: PathContext, isReached: (path: string) => boolean): string[] {
  return listedFiles()
    .filter(isReached)
    .filter((path) => {
      const found = statFile(context, path, false);
      return !found.ok && found.errno === 'ENOTSIM';
    });
}

/** The skipped files in a directory and its subdirectories, as paths that begin with `directory`. */
export function skippedBelow(context: PathContext, directory: string): string[] {
  const real = realPath(context, directory, false);
  if (!real.ok) return [];
  const prefix = real.value.replace(/\/?$/, '/');
  return skippedFiles(context, (path) => path.startsWith(prefix)).map(
    (path) => directory.replace(/\/?$/, '/') + path.slice(prefix.length),
  );
}

/** The skipped files that a wildcard pattern matches. */
export function skippedByPattern(context: PathContext, pattern: string): string[] {
  const segments = normalise(pattern, context.cwd).split('/');
  // Most patterns are ruled out by the directories before their first special character.
  const prefix = segments.join('/').replace(/[*?[\\].*/s, '');
  const matchesName = (name: string, at: number): boolean => {
    const segment = segments[at] ?? '';
    return name.startsWith('.') === /^\\?\./.test(segment) && matchesGlob(segment, name);
  };
  return skippedFiles(context, (path) => {
    const names = path.startsWith(prefix) ? path.split('/') : [];
    return names.length === segments.length && names.every(matchesName);
  });
}

/** Writes a note about the skipped files, if there are any. */
export function noteSkipped(write: (text: string) => void, lang: Lang, paths: readonly string[]): void {
  if (paths.length === 0) return;
  const names = paths.slice(0, NAMES_MAX).join(', ') + (paths.length > NAMES_MAX ? ', …' : '');
  const note = {
    de: 'auf einem echten Host ebenfalls betroffen, hier nicht simuliert (not simulated)',
    en: 'included on a real host, but not simulated here',
  }[lang];
  write(`Quorate: ${names}: ${note}\n`);
}
