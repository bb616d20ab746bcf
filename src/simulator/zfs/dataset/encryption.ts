/** Key management for encrypted datasets (dsl_crypt.c, libzfs_crypto.c). */

import { contentSha256 } from '../../os/checksums.ts';
import { byteLength } from '../../os/files/content.ts';
import type { Dataset, Encryption } from '../dataset-types.ts';
import type { ZfsContext } from '../pool-state.ts';
import type { Pool, PoolContent } from '../types.ts';
import { isAtOrBelow } from './names.ts';
import { changeDataset } from './snapshot.ts';

export type KeyFormat = Encryption['keyFormat'];

export type KeyProblem =
  | { readonly rule: 'key.too-short' | 'key.too-long'; readonly format: KeyFormat }
  | { readonly rule: 'key.no-hex' };

const [PASSPHRASE_MIN, PASSPHRASE_MAX] = [8, 512] as const;
/** The length of a wrapping key in bytes. A hex key has twice as many digits. */
export const KEY_BYTES = 32;

function lengthProblem(
  format: KeyFormat,
  length: number,
  minLength: number,
  maxLength: number,
): KeyProblem | undefined {
  if (length < minLength) return { rule: 'key.too-short', format };
  return length > maxLength ? { rule: 'key.too-long', format } : undefined;
}

/** Validates key material, given without its trailing newline. Returns undefined if it is valid. */
export function keyProblem(format: KeyFormat, material: string): KeyProblem | undefined {
  const length = byteLength(material);
  if (format === 'raw') return lengthProblem(format, length, KEY_BYTES, KEY_BYTES);
  if (format === 'passphrase') return lengthProblem(format, length, PASSPHRASE_MIN, PASSPHRASE_MAX);
  const wrong = lengthProblem(format, length, 2 * KEY_BYTES, 2 * KEY_BYTES);
  return wrong ?? (/^[0-9a-fA-F]+$/.test(material) ? undefined : { rule: 'key.no-hex' });
}

/** The digest that is stored in place of a key, to verify it later. */
export function keyDigest(format: KeyFormat, material: string): string {
  return contentSha256(`${format}:${format === 'hex' ? material.toLowerCase() : material}`);
}

/** Reasons for rejecting a new dataset's encryption properties. */
export type EncryptionRefusal =
  | { readonly rule: 'encryption.needs-format' }
  | { readonly rule: 'encryption.is-off' }
  | { readonly rule: 'encryption.location' };

export interface KeyRequest {
  readonly format: KeyFormat;
  readonly location: string;
}

export type NewEncryption =
  | { readonly ok: false; readonly refusal: EncryptionRefusal }
  /**
   * With `wanted`, the dataset becomes an encryption root with its own key. With only `suite`, it uses the parent's
   * key.
   */
  | { readonly ok: true; readonly suite?: string; readonly wanted?: KeyRequest };

const KEY_PROPERTIES = ['keyformat', 'keylocation', 'pbkdf2iters'];
const DEFAULT_SUITE = 'aes-256-gcm';

function isLocation(location: string): boolean {
  return location === 'prompt' || /^(?:file|https?):\/\//.test(location);
}

function formatOf(word: string | undefined): KeyFormat | undefined {
  return word === 'passphrase' || word === 'hex' || word === 'raw' ? word : undefined;
}

/** Determines a new dataset's encryption from its properties and its parent (`zfs_crypto_create()`). */
export function newEncryption(
  parent: Encryption | undefined,
  properties: Readonly<Record<string, string>>,
): NewEncryption {
  const { encryption, keyformat, keylocation } = properties;
  const suite =
    encryption === 'on' ? (parent?.suite ?? DEFAULT_SUITE) : (encryption ?? parent?.suite ?? 'off');
  if (suite === 'off') {
    const isAsked = KEY_PROPERTIES.some((name) => name in properties && properties[name] !== 'none');
    return isAsked ? { ok: false, refusal: { rule: 'encryption.is-off' } } : { ok: true };
  }
  const format = formatOf(keyformat);
  const isRoot = keylocation !== undefined || format !== undefined;
  if (isRoot ? format === undefined : parent === undefined) {
    return { ok: false, refusal: { rule: 'encryption.needs-format' } };
  }
  if (format === undefined) return { ok: true, suite };
  const location = keylocation ?? 'prompt';
  if (!isLocation(location)) return { ok: false, refusal: { rule: 'encryption.location' } };
  return { ok: true, suite, wanted: { format, location } };
}

/** Removes `encryption` and `keyformat`, which are stored in `Encryption` rather than as properties. */
export function withoutEncryption(properties: Readonly<Record<string, string>>): Record<string, string> {
  const { encryption: _, keyformat: __, ...kept } = properties;
  return kept;
}

/** Names of everything that is encrypted with the key of this root. */
function encryptedBy(pool: Pool, root: string): readonly string[] {
  return Object.entries(pool.content.datasets)
    .filter(([, { encryption }]) => encryption?.root === root)
    .map(([name]) => name);
}

function setLoaded(pool: Pool, root: string, isLoaded: boolean): void {
  const change = (datasets: PoolContent['datasets']): PoolContent['datasets'] =>
    Object.fromEntries(
      Object.entries(datasets).map(([name, dataset]) => {
        const { encryption } = dataset;
        if (encryption?.root !== root) return [name, dataset];
        return [name, { ...dataset, encryption: { ...encryption, isLoaded } }];
      }),
    );
  pool.content = { ...pool.content, datasets: change(pool.content.datasets) };
  if (pool.onDisk) pool.onDisk = { ...pool.onDisk, datasets: change(pool.onDisk.datasets) };
}

export type KeyRefusal =
  | { readonly rule: 'key.not-encrypted' }
  | { readonly rule: 'key.no-root'; readonly root: string }
  | { readonly rule: 'key.loaded' }
  | { readonly rule: 'key.unloaded' }
  | { readonly rule: 'key.busy' }
  | { readonly rule: 'key.wrong' };

function rootRefusal(name: string, { encryption }: Pick<Dataset, 'encryption'>): KeyRefusal | undefined {
  if (!encryption) return { rule: 'key.not-encrypted' };
  return encryption.root === name ? undefined : { rule: 'key.no-root', root: encryption.root };
}

/** Returns the reason why no key can be loaded for the dataset. `isTest` is a dry run that only verifies the key. */
export function loadKeyRefusal(name: string, dataset: Dataset, isTest: boolean): KeyRefusal | undefined {
  const refusal = rootRefusal(name, dataset);
  if (refusal) return refusal;
  return dataset.encryption?.isLoaded === true && !isTest ? { rule: 'key.loaded' } : undefined;
}

/** `zfs load-key`: verifies the key and loads it, unless `isTest` is set. */
export function loadKey(pool: Pool, name: string, digest: string, isTest: boolean): KeyRefusal | undefined {
  if (pool.content.datasets[name]?.encryption?.keyDigest !== digest) return { rule: 'key.wrong' };
  if (!isTest) setLoaded(pool, name, true);
  return undefined;
}

/** `zfs unload-key`: unloads an encryption root's key, unless a dataset that uses it is mounted. */
export function unloadKey(pool: Pool, name: string, dataset: Dataset): KeyRefusal | undefined {
  const refusal = rootRefusal(name, dataset);
  if (refusal) return refusal;
  if (dataset.encryption?.isLoaded === false) return { rule: 'key.unloaded' };
  const isMounted = encryptedBy(pool, name).some((each) => pool.content.datasets[each]?.isMounted);
  if (isMounted) return { rule: 'key.busy' };
  setLoaded(pool, name, false);
  return undefined;
}

/** `zfs change-key`: sets a new key for the dataset and those that inherit it. */
export function changeKey(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  key: Pick<Encryption, 'keyFormat' | 'keyLocation' | 'keyDigest'>,
): void {
  const old = pool.content.datasets[name]?.encryption?.root;
  moveRoot(ctx, host, pool, name, old, { ...key, root: name });
}

/** `zfs change-key -i`: inherits the parent's key. */
export function inheritKey(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  parent: Encryption,
): void {
  const { keyFormat, keyLocation, keyDigest: digest, root } = parent;
  moveRoot(ctx, host, pool, name, name, { keyFormat, keyLocation, keyDigest: digest, root });
}

function moveRoot(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  oldRoot: string | undefined,
  next: Pick<Encryption, 'keyFormat' | 'keyLocation' | 'keyDigest' | 'root'>,
): void {
  const members = Object.entries(pool.content.datasets).filter(
    ([each, { encryption }]) =>
      encryption !== undefined &&
      encryption.root === oldRoot &&
      (isAtOrBelow(each, name) || oldRoot === name),
  );
  for (const [each] of members) {
    changeDataset(ctx, host, pool, each, (dataset) =>
      dataset.encryption ? { ...dataset, encryption: { ...dataset.encryption, ...next } } : dataset,
    );
  }
}
