/** Loads an encryption root's key from its key location (zfs_crypto_load_key()). */
import { type KeyRefusal, loadKey, loadKeyRefusal } from '#simulator/zfs/dataset/encryption.ts';
import { datasetNamed, subtree } from '#simulator/zfs/dataset/lookup.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import type { Resume, Wait } from '../../types.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { askForKey } from './key-material.ts';

/** Maximum number of attempts at the key prompt. */
const ATTEMPTS = 3;

type Verb = 'load' | 'unload';

export function keyRefusalText(refusal: KeyRefusal, name: string, verb: Verb): string {
  switch (refusal.rule) {
    case 'key.not-encrypted':
      return `'${name}' is not encrypted.`;
    case 'key.no-root':
      return `Keys must be ${verb}ed for encryption root of '${name}' (${refusal.root}).`;
    case 'key.loaded':
      return `Key already loaded for '${name}'.`;
    case 'key.unloaded':
      return `Key already unloaded for '${name}'.`;
    case 'key.busy':
      return `'${name}' is busy.`;
    case 'key.wrong':
      return `Incorrect key provided for '${name}'.`;
  }
}

/** Loads one key from `location` or the dataset's `keylocation`. Returns whether it succeeded. */
export function* loadOneKey(
  call: Invocation,
  { name, pool, dataset }: DatasetHandle,
  { isTest, location }: { readonly isTest: boolean; readonly location?: string | undefined },
): Generator<Wait, boolean, Resume> {
  const refuse = (text: string) => {
    call.err(`Key load error: ${text}`);
    return false;
  };
  const refusal = loadKeyRefusal(name, dataset, isTest);
  const { encryption } = dataset;
  if (refusal || !encryption) return refuse(refusal ? keyRefusalText(refusal, name, 'load') : '');
  const from = location ?? dataset.properties.keylocation ?? encryption.keyLocation;
  for (let attempt = 1; ; attempt++) {
    const question = { format: encryption.keyFormat, location: from, name, isNew: false };
    const answer = yield* askForKey(call, question);
    const wrong = answer.ok ? loadKey(pool, name, answer.digest, isTest) : undefined;
    if (answer.ok && !wrong) return true;
    refuse(answer.ok ? keyRefusalText(wrong ?? { rule: 'key.wrong' }, name, 'load') : answer.text);
    if (!answer.isTyped || attempt === ATTEMPTS) return false;
  }
}

export interface KeyLoadCounts {
  readonly tried: number;
  readonly loaded: number;
}

/** Tries to load the missing key of each file system at or below `start` that is an encryption root. */
export function* loadKeysBelow(
  call: Invocation,
  pool: Pool,
  start: string,
): Generator<Wait, KeyLoadCounts, Resume> {
  let [tried, loaded] = [0, 0];
  for (const name of subtree(pool, start)) {
    const dataset = datasetNamed(pool, name);
    const { type, encryption } = dataset;
    if (type !== 'filesystem' || encryption?.root !== name || encryption.isLoaded) continue;
    tried++;
    if (yield* loadOneKey(call, { name, pool, dataset, type }, { isTest: false })) loaded++;
  }
  return { tried, loaded };
}
