/** Size estimates, warnings and error messages of `zfs send`. */
import type { PackageWarning } from '../stream/package.ts';
import type { SendRefusal } from '../stream/send-refusal.ts';
import { nicebytes } from './nicenum.ts';

/** Formats the line that names one stream and its estimated size. */
export function streamLine(
  name: string,
  source: string | undefined,
  bytes: number,
  isParsable: boolean,
): string {
  if (isParsable) {
    return source === undefined ? `full\t${name}\t${bytes}\n` : `incremental\t${source}\t${name}\t${bytes}\n`;
  }
  const from = source !== undefined && /[@#]/.test(source) ? source : `@${source}`;
  const what = source === undefined ? `full send of ${name}` : `send from ${from} to ${name}`;
  return `${what} estimated size is ${nicebytes(bytes)}\n`;
}

/** Formats the line with the estimated total size of all streams. */
export function totalLine(bytes: number, isParsable: boolean): string {
  return isParsable ? `size\t${bytes}\n` : `total estimated size is ${nicebytes(bytes)}\n`;
}

/** Heading of the per-second progress lines. */
export function progressHeading(name: string): string {
  return `TIME        SENT   SNAPSHOT ${name}\n`;
}

export function sendRefusalLines(refusal: SendRefusal): readonly string[] {
  const warning = `warning: cannot send '${refusal.name}'`;
  switch (refusal.rule) {
    case 'send.not-earlier':
      return [`${warning}: not an earlier snapshot from the same fs`];
    case 'send.source-missing':
      return [`${warning}: incremental source (${refusal.source}) does not exist`];
    case 'send.busy':
      return [`${warning}: target is busy; if a filesystem, it must not be mounted`];
    case 'send.key-not-loaded':
      return [`${warning}: dataset key must be loaded`];
    case 'send.unreadable':
      return [`${warning}: Input/output error`];
    case 'send.encrypted-properties':
      return [
        `cannot send ${refusal.name}: encrypted dataset ${refusal.dataset} may not be sent with properties without the raw flag`,
        `${warning}: backup failed`,
      ];
    case 'send.snapshot-missing':
      return [
        `cannot send ${refusal.name} recursively: snapshot ${refusal.missing} does not exist`,
        `${warning}: backup failed`,
      ];
  }
}

export function packageWarningLines(warning: PackageWarning): readonly string[] {
  if (warning.rule === 'package.absent') return [`WARNING: could not send ${warning.name}: does not exist`];
  const why = warning.rule === 'package.source-absent' ? 'does not exist' : 'is not earlier than it';
  return [`WARNING: could not send ${warning.name}:`, `incremental source (${warning.source}) ${why}`];
}
