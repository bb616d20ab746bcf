/** Reads an encryption key from a file, the terminal or standard input (`get_key_material()` of libzfs). */
import {
  type EncryptionRefusal,
  KEY_BYTES,
  type KeyFormat,
  type KeyProblem,
  keyDigest,
  keyProblem,
} from '#simulator/zfs/dataset/encryption.ts';
import { readFile } from '../../files.ts';
import { strerror } from '../../strerror.ts';
import type { Resume, Wait } from '../../types.ts';
import type { Invocation } from '../openzfs/invocation.ts';

export interface KeyRequest {
  readonly format: KeyFormat;
  readonly location: string;
  /** The dataset name shown in the prompt. Absent while the dataset is being created. */
  readonly name?: string;
  /** Whether a new key is being set. At the terminal, it must be entered twice. */
  readonly isNew: boolean;
}

/** The result of reading a key. `isTyped` means that it was entered at the terminal. */
export type KeyInputResult =
  | { readonly ok: true; readonly digest: string; readonly isTyped: boolean }
  /** No valid key was read. `text` is the error message. */
  | { readonly ok: false; readonly text: string; readonly isTyped: boolean };

/** The fallback error message. */
const UNKNOWN = 'encryption failure';

const FORMAT_NAMES: Readonly<Record<KeyFormat, string>> = {
  passphrase: 'passphrase',
  hex: 'hex key',
  raw: 'raw key',
};

function keyProblemText(problem: KeyProblem): string {
  if (problem.rule === 'key.no-hex') return 'Invalid hex key provided.';
  const length = problem.rule === 'key.too-short' ? 'short' : 'long';
  if (problem.format === 'passphrase') {
    return `Passphrase too ${length} (${length === 'short' ? 'min 8' : 'max 512'}).`;
  }
  const [kind, expected] = problem.format === 'raw' ? ['Raw', KEY_BYTES] : ['Hex', 2 * KEY_BYTES];
  return `${kind} key too ${length} (expected ${expected}).`;
}

export function encryptionRefusalText(refusal: EncryptionRefusal): string {
  switch (refusal.rule) {
    case 'encryption.needs-format':
      return 'Keyformat required for new encryption root.';
    case 'encryption.is-off':
      return 'Encryption must be turned on to set encryption properties.';
    case 'encryption.location':
      return 'invalid keylocation';
  }
}

function checked({ format }: KeyRequest, material: string, isTyped: boolean): KeyInputResult {
  const plain = format === 'raw' ? material : material.replace(/\n$/, '');
  const problem = keyProblem(format, plain);
  if (problem) return { ok: false, text: keyProblemText(problem), isTyped };
  return { ok: true, digest: keyDigest(format, plain), isTyped };
}

function fromFile(call: Invocation, request: KeyRequest): KeyInputResult {
  const path = request.location.replace(/^file:\/\//, '');
  const read = readFile(call.process, path);
  if (read.ok) return checked(request, read.value, false);
  return { ok: false, text: `Failed to open key material file: ${strerror(read.errno)}`, isTyped: false };
}

function prompt({ format, name, isNew }: KeyRequest, isAgain: boolean): string {
  const whose = name === undefined ? '' : ` for '${name}'`;
  return `${isAgain ? 'Re-enter' : 'Enter'} ${isNew ? 'new ' : ''}${FORMAT_NAMES[format]}${whose}: `;
}

function* fromTerminal(call: Invocation, request: KeyRequest): Generator<Wait, KeyInputResult, Resume> {
  const typed = yield* call.process.ask(prompt(request, false), true);
  if (typed === null) return { ok: false, text: UNKNOWN, isTyped: true };
  const answer = checked(request, typed, true);
  if (!answer.ok || !request.isNew) return answer;
  const again = yield* call.process.ask(prompt(request, true), true);
  const name = request.format === 'passphrase' ? 'Passphrases' : 'Keys';
  return again === typed ? answer : { ok: false, text: `${name} do not match.`, isTyped: true };
}

/** Reads and validates a key. Returns its digest or an error message. */
export function* askForKey(call: Invocation, request: KeyRequest): Generator<Wait, KeyInputResult, Resume> {
  const { location, format } = request;
  if (location.startsWith('file://')) return fromFile(call, request);
  if (location !== 'prompt') return { ok: false, text: UNKNOWN, isTyped: false };
  if (!call.process.hasPipedInput) return yield* fromTerminal(call, request);
  const given = format === 'raw' ? yield* call.process.readAll() : yield* call.process.readLine();
  if (given === null || given === '') return { ok: false, text: UNKNOWN, isTyped: false };
  return checked(request, given, false);
}
