import { normalise } from '#simulator/os/files/paths.ts';
import { mountPool } from '#simulator/zfs/dataset/mount.ts';
import { poolNameProblem } from '#simulator/zfs/names.ts';
import { type ImportOptions, importPool } from '#simulator/zfs/pool/import.ts';
import { findImportable, type Importable } from '#simulator/zfs/pool/import-search.ts';
import { parsePoolProperty } from '#simulator/zfs/pool-property-value.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { NotSimulated } from '../../../not-simulated.ts';
import type { ProgramRun, Resume, Wait } from '../../../types.ts';
import type { Subcommand } from '../../openzfs/declaration.ts';
import { logHistory } from '../../openzfs/history.ts';
import type { Invocation, ParsedArgs } from '../../openzfs/invocation.ts';
import { nameProblemText } from '../../openzfs/name-text.ts';
import { loadKeysBelow } from '../../zfs/load-key.ts';
import { addPoolProperty, type PropertyValues, splitProperty } from '../property-arguments.ts';
import { poolValueProblemText } from '../property-text.ts';
import { labelFor } from '../vdev-label.ts';
import { failImport } from './import-refusal.ts';
import { importableText } from './import-text.ts';

function checkCombination(call: Invocation, given: ParsedArgs): void {
  const has = (key: string) => given.has(key);
  if (has('c') && has('d')) call.usage('-c is incompatible with -d');
  if (has('c') && has('s')) call.usage('-c is incompatible with -s');
  if (has('l') && has('N')) call.usage('-l is incompatible with -N');
  if (has('l') && !has('a') && given.operands.length === 0) {
    call.usage('-l is only meaningful during an import');
  }
  if ((has('n') || has('X')) && !has('F')) call.usage('-n or -X only meaningful with -F');
  if (given.operands.length > (has('a') ? 0 : 2)) call.usage('too many arguments');
  const missing = ['c', 'n', 't', 'T'].find(has);
  if (missing) throw new NotSimulated(`import -${missing}`);
}

/** The parsed arguments of `zpool import`. */
interface Request {
  readonly given: ParsedArgs;
  readonly afterwards: PostImportActions;
  readonly options: ImportOptions;
}

/** Actions on the pool's datasets after the import. */
interface PostImportActions {
  readonly mounts: boolean;
  readonly loadsKeys: boolean;
}

function readRequest(call: Invocation): Request {
  const props: PropertyValues = new Map();
  const addOrEnd = (name: string, value: string) => {
    if (!addPoolProperty(call, props, name, value)) call.end(0);
  };
  const given = call.options({
    o: (word) => {
      const pair = splitProperty(word);
      if (pair === undefined) throw new NotSimulated(`import -o ${word}`);
      addOrEnd(...pair);
    },
    R: (value) => {
      addOrEnd('altroot', value);
      if (!props.has('cachefile')) addOrEnd('cachefile', 'none');
    },
    T: (text) => {
      if (!/^\d+$/.test(text)) call.usage('invalid txg value');
    },
  });
  checkCombination(call, given);
  const { readonly, ...properties } = Object.fromEntries(props);
  return {
    given,
    afterwards: { mounts: !given.has('N'), loadsKeys: given.has('l') },
    options: {
      isForced: given.has('f'),
      mayMissLogs: given.has('m'),
      isReadOnly: readonly === 'on',
      isRewinding: given.has('rewind-to-checkpoint'),
      properties,
    },
  };
}

function* importPools(call: Invocation): ProgramRun {
  const { given, afterwards, options } = readRequest(call);
  const searchPaths = given.values('d').map((searchPath) => normalise(searchPath, call.process.cwd));
  const all = findImportable(call.ctx.world, call.host, searchPaths);
  const found = all.filter(({ isDestroyed }) => isDestroyed === given.has('D'));
  const [name, newName] = given.operands;
  if (name !== undefined) return yield* importNamed(call, found, name, newName, options, afterwards);
  if (found.length === 0) call.fail('no pools available to import', 0);
  if (!given.has('a')) return showAll(call, found, given);
  let exitCode = 0;
  for (const each of found) {
    if ((yield* importOne(call, each, undefined, options, afterwards)) !== 0) exitCode = 1;
  }
  return exitCode;
}

function showAll(call: Invocation, found: readonly Importable[], given: ParsedArgs): number {
  const zfs = call.ctx.world.zfs[call.host];
  const context = {
    world: call.ctx.world,
    host: call.host,
    hostId: zfs?.hostId ?? '',
    version: zfs?.version ?? '2.4',
    label: labelFor(call, given),
  };
  call.out(found.map((each) => importableText(each, context)).join('\n'));
  return 0;
}

/** Imports by name or GUID, which must match exactly one pool. */
function* importNamed(
  call: Invocation,
  found: readonly Importable[],
  name: string,
  newName: string | undefined,
  options: ImportOptions,
  afterwards: PostImportActions,
): ProgramRun {
  const isSame = newName === undefined || newName === name;
  if (isSame && poolByName(call.ctx.world, call.host, name)) {
    call.err(`cannot import '${name}': a pool with that name already exists`);
    call.fail("use the form 'zpool import <pool | id> <newpool>' to give it a new name");
  }
  const matching = found.filter(({ pool }) => pool.name === name || pool.guid === name);
  const [only, ...others] = matching;
  if (!only) call.fail(`cannot import '${name}': no such pool available`);
  if (others.length > 0) {
    call.err(`cannot import '${name}': more than one matching pool`);
    call.fail('import by numeric ID instead');
  }
  return yield* importOne(call, only, newName, options, afterwards);
}

function storedProperties(
  call: Invocation,
  pool: string,
  options: ImportOptions,
): Readonly<Record<string, string>> {
  const stored = Object.entries(options.properties).map(([typed, text]) => {
    const result = parsePoolProperty(typed, text, { occasion: 'import', pool });
    if (!result.ok) call.fail(`cannot import '${pool}': ${poolValueProblemText(result.problem)}`);
    return [result.name, result.value] as const;
  });
  return Object.fromEntries(stored);
}

/** `-l`: loads the keys and prints how many succeeded. Returns whether all did. */
function* loadKeys(call: Invocation, pool: Pool): Generator<Wait, boolean, Resume> {
  const { tried, loaded } = yield* loadKeysBelow(call, pool, pool.name);
  call.out(`${loaded} / ${tried} keys successfully loaded\n`);
  return loaded === tried;
}

function* importOne(
  call: Invocation,
  found: Importable,
  newName: string | undefined,
  options: ImportOptions,
  afterwards: PostImportActions,
): ProgramRun {
  const { name } = found.pool;
  const { usedBy } = found;
  const isForeign = usedBy !== undefined && usedBy.hostId !== call.ctx.world.zfs[call.host]?.hostId;
  const problem = newName === undefined ? undefined : poolNameProblem(newName);
  if (problem && !(isForeign && !options.isForced)) {
    call.fail(`cannot import '${newName}': ${nameProblemText(problem, 'pool')}`);
  }
  const properties = storedProperties(call, newName ?? name, options);
  const result = importPool(call.ctx, call.host, found, {
    ...options,
    properties,
    ...(newName === undefined ? {} : { newName }),
  });
  if (!result.ok) return failImport(call, found, newName, result.refusal);
  const hasKeys = !afterwards.loadsKeys || (yield* loadKeys(call, result.pool));
  if (afterwards.mounts) mountPool(call.ctx, call.host, result.pool);
  if (!hasKeys) return 1;
  logHistory(call, result.pool);
  return 0;
}

export const importCommand: Subcommand = {
  name: 'import',
  synopsis: [
    'import [-d dir] [-D]',
    'import [-o mntopts] [-o property=value] ... ',
    '    [-d dir | -c cachefile] [-D] [-l] [-f] [-m] [-N] [-R root] [-F [-n]] -a',
    'import [-o mntopts] [-o property=value] ... ',
    '    [-d dir | -c cachefile] [-D] [-l] [-f] [-m] [-N] [-R root] [-F [-n]]',
    '    [--rewind-to-checkpoint] <pool | id> [newpool]',
  ],
  options: {
    short: 'aCc:d:DEfFlmnNo:R:stT:VX',
    reportsMissingValue: true,
    long: [{ name: 'rewind-to-checkpoint', key: 'rewind-to-checkpoint' }],
  },
  run: importPools,
};
