/** Models how ZFS reads, verifies and repairs a block that has several copies. */

export type CopyStatus = 'unread' | 'valid' | 'repaired' | 'invalid';

export interface CheckedCopy {
  /** The copy's content before the read. `content` is its content after any repair. */
  readonly found: string;
  readonly content: string;
  readonly status: CopyStatus;
}

export interface VerifiedRead {
  /** The data returned to the application. Undefined if no copy is valid, which means EIO. */
  readonly content: string | undefined;
  readonly copies: readonly CheckedCopy[];
}

/**
 * Reads a block and repairs the bad copies that it encounters. A normal read starts at copy `first` and stops at a
 * valid one; a scrub reads all.
 */
export function verifiedRead(
  copies: readonly string[],
  isValid: (content: string) => boolean,
  { first = 0, isScrub = false } = {},
): VerifiedRead {
  const order = [...copies.slice(first), ...copies.slice(0, first)];
  const validAt = order.findIndex(isValid);
  const content = order[validAt];
  return {
    content,
    copies: copies.map((found, index): CheckedCopy => {
      if (content === undefined) return { found, content: found, status: 'invalid' };
      const turn = (index - first + copies.length) % copies.length;
      if (!isScrub && turn > validAt) return { found, content: found, status: 'unread' };
      return isValid(found)
        ? { found, content: found, status: 'valid' }
        : { found, content, status: 'repaired' };
    }),
  };
}

export const isMismatch = ({ status }: CheckedCopy): boolean => status === 'repaired' || status === 'invalid';

export const unreadCopy = (content: string): CheckedCopy => ({ found: content, content, status: 'unread' });
