/** Deterministic ids, derived from a seed string, for things that get a random id when they are installed. */
import { fnv1a } from '../kernel/fnv1a.ts';

const DIGITS = '0123456789ABCDEF';
const LETTERS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Derives `count` pseudo-random characters of `alphabet` from `text`. */
export function charactersFrom(text: string, count: number, alphabet: string): string {
  let hash = fnv1a([...text]);
  let characters = '';
  for (let at = 0; at < count; at++) {
    hash ^= hash << 13;
    hash ^= hash >>> 17;
    hash ^= hash << 5;
    characters += alphabet.charAt((hash >>> 11) % alphabet.length);
  }
  return characters;
}

/** An upper-case GUID in the format of version 4. */
export function guidOf(seed: string): string {
  const digits = charactersFrom(`guid ${seed}`, 32, DIGITS);
  return digits.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12})$/, '$1-$2-4$3-A$4-$5');
}

/** An LVM UUID, such as `yXMM4U-NI1V-d2Bx-LGZq-zdXV-BxRD-VuDisz`. */
export function lvmIdOf(seed: string): string {
  const letters = charactersFrom(`lvm ${seed}`, 32, LETTERS);
  return letters.replace(/^(.{6})(.{4})(.{4})(.{4})(.{4})(.{4})(.{6})$/, '$1-$2-$3-$4-$5-$6-$7');
}

/** A FAT volume id, such as `AAB0-FB5E`. */
export function fatIdOf(seed: string): string {
  return charactersFrom(`fat ${seed}`, 8, DIGITS).replace(/^(.{4})/, '$1-');
}
