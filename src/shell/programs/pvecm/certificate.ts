import type { World } from '#simulator/cluster.ts';
import { FNV_OFFSET, fnv1a } from '#simulator/kernel/fnv1a.ts';

/** A salted FNV-1a hash, sufficient to give every host a distinct, stable fingerprint. */
function hash(text: string, salt: number): number {
  const value = fnv1a(text, FNV_OFFSET ^ salt);
  return (value ^ (value >>> 15)) >>> 0;
}

/** A deterministic stand-in for the SHA-256 fingerprint of a host's web certificate: 32 hex pairs. */
export function webFingerprint(world: World, host: string): string {
  const pairs = Array.from(
    { length: 32 },
    (_, index) => hash(`${host}/${world.kernel.seed}`, index * 7919) & 0xff,
  );
  return pairs.map((byte) => byte.toString(16).padStart(2, '0').toUpperCase()).join(':');
}
