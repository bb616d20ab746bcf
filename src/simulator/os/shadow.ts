/** Lines of `/etc/shadow`. The hashes are plain salted SHA-256, not the algorithm of crypt(5). */
import { contentSha256 } from './checksums.ts';

const DAY_MS = 86_400_000;

/** The hash field for a password. */
export function hashOf(password: string, salt: string): string {
  return `$5$${salt}$${contentSha256(salt + password)}`;
}

/** Formats a user's line of `/etc/shadow`. Without a password, password login is disabled. */
export function shadowLine(user: string, password: string | undefined, changedAtMs: number): string {
  const hash = password === undefined ? '*' : hashOf(password, contentSha256(user).slice(0, 16));
  return `${user}:${hash}:${Math.floor(changedAtMs / DAY_MS)}:0:99999:7:::\n`;
}

/** Whether the password matches the hash in a line of `/etc/shadow`. */
export function passwordMatches(line: string | undefined, password: string): boolean {
  const hash = line?.split(':')[1] ?? '';
  const [, salt] = /^\$5\$([^$]+)\$/.exec(hash) ?? [];
  return salt !== undefined && hash === hashOf(password, salt);
}
