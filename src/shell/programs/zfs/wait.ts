/** `zfs wait`, `program`, `zone`, `unzone`. */
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { findPool } from '../openzfs/open-pool.ts';
import { failUnsimulated } from '../openzfs/unsimulated.ts';
import { openDatasetOrExit } from './open-dataset.ts';

function wait(call: Invocation): number {
  const given = call.options({
    t: (value) => {
      const wrong = value.split(',').find((word) => word !== 'deleteq');
      if (wrong !== undefined) call.usage(`invalid activity '${wrong}'`);
    },
  });
  const [name, ...more] = given.operands;
  if (name === undefined) call.usage("missing 'filesystem' argument");
  if (more.length > 0) call.usage('too many arguments');
  openDatasetOrExit(call, name, ['filesystem']);
  // Deleted files are freed in the same transaction group, so there is never anything to wait for.
  return 0;
}

export const waitCommand: Subcommand = {
  name: 'wait',
  synopsis: ['wait [-t <activity>] <filesystem>'],
  options: { short: 't:' },
  operands: ['filesystem'],
  run: (call) => syncProgram(() => wait(call)),
};

function runProgram(call: Invocation): number {
  const checkLimit = (value: string) => {
    if (!/^\d+$/.test(value)) call.usage(`invalid argument '${value}': expected integer`);
  };
  const [pool, file] = call.options({ t: checkLimit, m: checkLimit }).operands;
  if (pool === undefined || file === undefined) call.usage('invalid number of arguments');
  if (findPool(call, pool) === undefined) call.fail(`cannot open pool '${pool}'`);
  return failUnsimulated(call);
}

export const programCommand: Subcommand = {
  name: 'program',
  synopsis: [
    'program [-jn] [-t <instruction limit>] [-m <memory limit (b)>]',
    '    <pool> <program file> [lua args...]',
  ],
  options: { short: 'nt:m:j', long: [{ name: 'json', key: 'j' }] },
  operands: ['pool'],
  run: (call) => syncProgram(() => runProgram(call)),
};

function zone(call: Invocation): number {
  const [file, name, ...more] = call.args;
  if (file === undefined || name === undefined) call.usage('missing argument(s)');
  if (more.length > 0) call.usage('too many arguments');
  openDatasetOrExit(call, name, ['filesystem']);
  return failUnsimulated(call);
}

function namespaceCommand(name: string): Subcommand {
  return {
    name,
    synopsis: [`${name} <nsfile> <filesystem>`],
    options: { short: '' },
    operands: ['filesystem'],
    run: (call) => syncProgram(() => zone(call)),
  };
}

export const zoneCommand = namespaceCommand('zone');
export const unzoneCommand = namespaceCommand('unzone');
