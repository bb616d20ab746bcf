/** Determines a new dataset's encryption: inherited from its parent or with its own key. */
import { newEncryption } from '#simulator/zfs/dataset/encryption.ts';
import type { Encryption } from '#simulator/zfs/dataset-types.ts';
import type { Resume, Wait } from '../../types.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { askForKey, encryptionRefusalText } from './key-material.ts';

/**
 * Returns the new dataset's encryption, reading a key if one is needed. An invalid key ends the command. Undefined
 * leaves the result to inheritance.
 * @param values the properties in stored form
 */
export function* askForEncryption(
  call: Invocation,
  name: string,
  inherited: Encryption | undefined,
  values: Readonly<Record<string, string>>,
): Generator<Wait, Encryption | 'off' | undefined, Resume> {
  const refuse = (text: string): never => call.fail(`cannot create '${name}': ${text}`);
  const asked = newEncryption(inherited, values);
  if (!asked.ok) return refuse(encryptionRefusalText(asked.refusal));
  const { suite, wanted } = asked;
  if (suite === undefined) return 'off';
  if (!wanted) return inherited && { ...inherited, suite };
  const answer = yield* askForKey(call, { ...wanted, isNew: true });
  if (!answer.ok) return refuse(answer.text);
  const { format: keyFormat, location: keyLocation } = wanted;
  return { root: name, suite, keyFormat, keyLocation, keyDigest: answer.digest, isLoaded: true };
}
