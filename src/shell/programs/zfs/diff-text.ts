/** Formats the output of `zfs diff`. */
import type { StoredObject } from '#simulator/zfs/blocks/types.ts';
import { changedAt, type ObjectChange } from '#simulator/zfs/views/tree-diff.ts';

export interface DiffStyle {
  /** Prefix of every path. Empty for `/`. */
  readonly mountpoint: string;
  /** Unix time in milliseconds at simulation time 0. */
  readonly startEpochMs: number;
  /** Adds a symbol for the file type (`-F`). */
  readonly isClassified: boolean;
  /** Separates the old and new path of a rename with a tab instead of an arrow (`-H`). */
  readonly isScripted: boolean;
  /** Starts each line with the time of the change (`-t`). */
  readonly isTimed: boolean;
  /** Prints paths without escaping special characters (`-h`). */
  readonly isUnmangled: boolean;
}

const SIGNS = { added: '+', removed: '-', modified: 'M', renamed: 'R' } as const;
const KINDS: Readonly<Record<StoredObject['kind'], string>> = {
  file: 'F',
  directory: '/',
  symlink: '@',
  volume: '?',
};

/** Escapes bytes other than visible ASCII as four-digit octal numbers (`stream_bytes()`). */
function mangled(path: string): string {
  return [...new TextEncoder().encode(path)]
    .map((byte) => {
      const character = String.fromCharCode(byte);
      const isVisible = byte > 0x20 && byte < 0x7f && character !== '\\';
      return isVisible ? character : `\\${byte.toString(8).padStart(4, '0')}`;
    })
    .join('');
}

/** Unix time with nanoseconds, padded as upstream does. */
function timeText(epochMs: number): string {
  const seconds = Math.floor(epochMs / 1000);
  return `${String(seconds).padStart(10)}.${String((epochMs - seconds * 1000) * 1_000_000).padStart(9, '0')}`;
}

/** Formats the change of one object. */
export function changeLine(change: ObjectChange, style: DiffStyle): string {
  const pathText = (below: string) => {
    const path = `${style.mountpoint}/${below}`;
    return style.isUnmangled ? path : mangled(path);
  };
  const paths = [change.path, ...(change.kind === 'renamed' ? [change.newPath] : [])];
  const fields = [
    ...(style.isTimed ? [timeText(style.startEpochMs + changedAt(change.object))] : []),
    SIGNS[change.kind],
    ...(style.isClassified ? [KINDS[change.object.kind]] : []),
    paths.map(pathText).join(style.isScripted ? '\t' : ' -> '),
  ];
  return `${fields.join('\t')}\n`;
}
