/** Reads line-based `key value` configuration files, such as sshd_config. */

import { memoize } from '../../kernel/memoize.ts';
import type { OsWorld } from '../types.ts';
import { normalise, parentOf } from './paths.ts';

export interface ConfigLine {
  readonly key: string;
  readonly values: readonly string[];
  readonly path: string;
  /** The line number, counted from 1. */
  readonly line: number;
}

/** Content of a regular file on the root disk. */
export function localText(world: OsWorld, host: string, path: string): string | undefined {
  const file = world.os[host]?.files[path];
  return file?.kind === 'file' ? file.content : undefined;
}

/** Splits `key value...` lines; drops comments and empty lines. */
export function configLines(text: string, path = ''): ConfigLine[] {
  return text.split('\n').flatMap((raw, index) => {
    const [key = '', ...values] = raw
      .replace(/#.*/, '')
      .trim()
      .replace(/^(\w+)\s*=/, '$1 ')
      .split(/\s+/);
    return key === '' ? [] : [{ key, values, path, line: index + 1 }];
  });
}

const splitPattern = memoize((pattern): readonly string[] => pattern.split('*'));

/** Matches a pattern with at most one `*`. */
export function matchesPattern(pattern: string, text: string): boolean {
  const [start = '', end] = splitPattern(pattern);
  return end === undefined ? text === start : text.startsWith(start) && text.endsWith(end);
}

/** Parses a file and expands its include directives (lines with the key `includeKey`), one level deep. */
export function readConfigFile(world: OsWorld, host: string, path: string, includeKey: string): ConfigLine[] {
  const read = (file: string) => configLines(localText(world, host, file) ?? '', file);
  return read(path).flatMap((line) => {
    if (line.key.toLowerCase() !== includeKey) return [line];
    const patterns = line.values.map((value) => normalise(value, parentOf(path)));
    return Object.keys(world.os[host]?.files ?? {})
      .filter((file) => patterns.some((pattern) => matchesPattern(pattern, file)))
      .sort()
      .flatMap(read);
  });
}
