/**
 * Compares Debian package versions. Supports the subset that Proxmox VE uses: numbers, dots, and `~` for
 * pre-releases.
 */
import type { OsHost } from './types.ts';

function parts(version: string): (number | '~')[] {
  const tokens = version.match(/\d+|~/g) ?? [];
  return tokens.map((token) => (token === '~' ? '~' : Number(token)));
}

function rank(part: number | '~' | undefined): number {
  if (part === '~') return -1;
  return part === undefined ? 0 : part + 1;
}

/** Whether `version` is the same as `needed` or newer. `9.0.0~16` comes before `9.0.0`. */
export function isVersionAtLeast(version: string, needed: string): boolean {
  const [own, other] = [parts(version), parts(needed)];
  for (let at = 0; at < Math.max(own.length, other.length); at++) {
    const difference = rank(own[at]) - rank(other[at]);
    if (difference !== 0) return difference > 0;
  }
  return true;
}

/** Whether a host runs at least this Proxmox VE release, such as `8` or `9.1`. */
export function isPveAtLeast(os: Pick<OsHost, 'pveVersion'> | undefined, release: string): boolean {
  return isVersionAtLeast(os?.pveVersion?.replace(/\/.*/, '') ?? '', release);
}
