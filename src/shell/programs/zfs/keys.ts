/** `zfs load-key`, `unload-key`, `change-key`. */
import {
  changeKey as changeKeyOf,
  inheritKey,
  newEncryption,
  unloadKey,
} from '#simulator/zfs/dataset/encryption.ts';
import { inheritedEncryption } from '#simulator/zfs/dataset/encryption-state.ts';
import { parentName } from '#simulator/zfs/dataset/names.ts';
import { setProperty } from '#simulator/zfs/dataset/set.ts';
import type { Encryption } from '#simulator/zfs/dataset-types.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import type { ProgramRun, Resume, Wait } from '../../types.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { logHistory } from '../openzfs/history.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { walkDatasets } from './dataset-walk.ts';
import { askForKey, encryptionRefusalText } from './key-material.ts';
import { keyRefusalText, loadOneKey } from './load-key.ts';
import { FILESYSTEM_OR_VOLUME, findDatasetOrReport, lookUpDataset } from './open-dataset.ts';
import { type Assignments, assignTo } from './property-arguments.ts';
import { storedValues } from './stored-values.ts';

/** The exit status that results from `return (-1)` in C. */
const FAILED = 255;

/** With `-r` or `-a`, selects only encryption roots whose key is not yet in the requested state. */
function isWanted({ name, dataset: { encryption } }: DatasetHandle, isLoading: boolean): boolean {
  return encryption?.root === name && encryption.isLoaded !== isLoading;
}

function* loadOrUnload(call: Invocation, isLoading: boolean): ProgramRun {
  // Both subcommands share one option string, but unload-key rejects `-n` and `-L`.
  const refuse = () => {
    if (!isLoading) call.usage("invalid option '\0'");
  };
  const given = call.options({ n: refuse, L: refuse });
  const { operands } = given;
  if (!given.has('a') && operands.length === 0) call.usage('Missing dataset argument or -a option');
  if (given.has('a') && operands.length > 0) call.usage('Cannot specify dataset with -a option');
  const isRecursive = given.has('a') || given.has('r');
  const location = given.value('L');
  if (isRecursive && location !== undefined && location !== 'prompt') {
    call.usage("alternate keylocation may only be 'prompt' with -r or -a");
  }
  const { found, areAllThere } = walkDatasets(call, operands, { types: FILESYSTEM_OR_VOLUME, isRecursive });
  const tried = isRecursive ? found.filter((named) => isWanted(named, isLoading)) : found;
  let done = 0;
  for (const named of tried) {
    const isDone = isLoading
      ? yield* loadOneKey(call, named, { isTest: given.has('n'), location })
      : unloadOne(call, named);
    if (isDone) done++;
    if (isDone && !given.has('n')) logHistory(call, named.pool);
  }
  if (given.has('n') || (isRecursive && tried.length > 0)) {
    const verb = given.has('n') ? 'verified' : `${isLoading ? '' : 'un'}loaded`;
    call.out(`${done} / ${tried.length} key(s) successfully ${verb}\n`);
  }
  return done < tried.length ? FAILED : areAllThere ? 0 : 1;
}

function unloadOne(call: Invocation, { name, pool, dataset }: DatasetHandle): boolean {
  const refusal = unloadKey(pool, name, dataset);
  if (refusal) call.err(`Key unload error: ${keyRefusalText(refusal, name, 'unload')}`);
  return refusal === undefined;
}

export const loadKeyCommand: Subcommand = {
  name: 'load-key',
  synopsis: ['load-key [-rn] [-L <keylocation>] <-a | filesystem|volume>'],
  options: { short: 'anrL:' },
  operands: ['dataset'],
  run: (call) => loadOrUnload(call, true),
};

export const unloadKeyCommand: Subcommand = {
  name: 'unload-key',
  synopsis: ['unload-key [-r] <-a | filesystem|volume>'],
  options: { short: 'anrL:' },
  operands: ['dataset'],
  run: (call) => loadOrUnload(call, false),
};

function failKeyChange(call: Invocation, text: string): never {
  return call.fail(`Key change error: ${text}`, FAILED);
}

function inheritFromParent(call: Invocation, { name, pool, dataset }: DatasetHandle): void {
  if (dataset.encryption?.root !== name) {
    failKeyChange(call, 'Key inheritting can only be performed on encryption roots.');
  }
  const above = inheritedEncryption(pool, parentName(name) ?? name);
  const parent = above ?? failKeyChange(call, 'Parent must be encrypted.');
  if (!parent.isLoaded) failKeyChange(call, 'Parent key must be loaded.');
  inheritKey(call.ctx, call.host, pool, name, parent);
  setProperty(call.ctx, call.host, pool, name, 'keylocation', undefined);
}

function* takeNewKey(
  call: Invocation,
  { name, pool, dataset }: DatasetHandle,
  encryption: Encryption,
  values: Readonly<Record<string, string>>,
): Generator<Wait, void, Resume> {
  const isRoot = encryption.root === name;
  const kept: Record<string, string> = isRoot
    ? {
        keyformat: encryption.keyFormat,
        keylocation: dataset.properties.keylocation ?? encryption.keyLocation,
      }
    : {};
  const next = newEncryption(encryption, { encryption: encryption.suite, ...kept, ...values });
  if (!next.ok) return failKeyChange(call, encryptionRefusalText(next.refusal));
  if (!next.wanted) return failKeyChange(call, 'Keyformat required for new encryption root.');
  const { format, location } = next.wanted;
  const answer = yield* askForKey(call, { format, location, name, isNew: true });
  if (!answer.ok) return failKeyChange(call, answer.text);
  if (!encryption.isLoaded) failKeyChange(call, 'Key must be loaded.');
  const key = { keyFormat: format, keyLocation: location, keyDigest: answer.digest };
  changeKeyOf(call.ctx, call.host, pool, name, key);
  setProperty(call.ctx, call.host, pool, name, 'keylocation', location);
  const { pbkdf2iters } = values;
  if (pbkdf2iters !== undefined) setProperty(call.ctx, call.host, pool, name, 'pbkdf2iters', pbkdf2iters);
}

function* changeKey(call: Invocation): ProgramRun {
  const props: Assignments = new Map();
  const given = call.options({ o: assignTo(call, props) });
  if (given.has('i') && props.size > 0) call.usage('Properties not allowed for inheriting');
  const [name, ...more] = given.operands;
  if (name === undefined) call.usage('Missing dataset argument');
  if (more.length > 0) call.usage('Too many arguments');
  const named = findDatasetOrReport(call, name, FILESYSTEM_OR_VOLUME);
  if (named === undefined) call.usage();
  if (given.has('l') && named.dataset.encryption?.isLoaded === false) {
    if (!(yield* loadOneKey(call, named, { isTest: false }))) return FAILED;
  }
  const current = lookUpDataset(call, name) ?? named;
  const { encryption } = current.dataset;
  if (!encryption) return failKeyChange(call, 'Dataset not encrypted.');
  if (given.has('i')) inheritFromParent(call, current);
  else {
    const type = current.dataset.type;
    const values = storedValues(call, props, { type, isCreating: true }, 'Key change error', FAILED);
    yield* takeNewKey(call, current, encryption, values);
  }
  logHistory(call, current.pool);
  return 0;
}

export const changeKeyCommand: Subcommand = {
  name: 'change-key',
  synopsis: [
    'change-key [-l] [-o keyformat=<value>]',
    '    [-o keylocation=<value>] [-o pbkdf2iters=<value>]',
    '    <filesystem|volume>',
    'change-key -i [-l] <filesystem|volume>',
  ],
  options: { short: 'lio:' },
  operands: ['dataset'],
  run: changeKey,
};
