/** `zpool sync` and `zpool wait`. */
import { syncPool } from '#simulator/zfs/txg.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { takeInterval } from '../openzfs/intervals.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { forEachPool, openPool } from '../openzfs/open-pool.ts';
import { actAndWait, type PoolWaitRequest } from './waiting.ts';

function syncAll(call: Invocation): number {
  return forEachPool(call, call.options().operands, (pool) => {
    if (pool.isSuspended) {
      call.err(`sync '${pool.name}' failed: pool I/O is currently suspended`);
      return 1;
    }
    syncPool(call.ctx, pool);
    return 0;
  });
}

export const sync: Subcommand = {
  name: 'sync',
  synopsis: ['sync [pool] ...'],
  options: { short: 'f' },
  operands: ['pool'],
  run: (call) => syncProgram(() => syncAll(call)),
};

/** The activities that `zpool wait -t` accepts. */
const ACTIVITIES = [
  'discard',
  'free',
  'initialize',
  'replace',
  'remove',
  'resilver',
  'scrub',
  'trim',
  'raidz_expand',
];

function parseWaitRequest(call: Invocation): PoolWaitRequest {
  const given = call.options({
    T: (value) => {
      if (!/^[ud]/.test(value)) call.usage();
    },
    t: (value) => {
      const wrong = value.split(',').find((name) => !ACTIVITIES.includes(name));
      if (wrong !== undefined) call.usage(`invalid activity '${wrong}'`);
    },
  });
  const { operands, count } = takeInterval(call, given.operands);
  if (count !== 0) call.usage('too many arguments');
  const [name, ...more] = operands;
  if (name === undefined) call.usage("missing 'pool' argument");
  if (more.length > 0) call.usage('too many arguments');
  const pool = openPool(call, name);
  return { exitCode: 0, pools: [pool.guid], activities: given.value('t')?.split(',') ?? ACTIVITIES };
}

export const wait: Subcommand = {
  name: 'wait',
  synopsis: ['wait [-Hp] [-T d|u] [-t <activity>[,...]] <pool> [interval]'],
  options: { short: 'HpT:t:' },
  operands: ['pool'],
  run: (call) => actAndWait(call, () => parseWaitRequest(call)),
};
