/** `zpool set`. */
import { compatibleFeatures, withEnabledFeatures } from '#simulator/zfs/features.ts';
import { writeCacheFile } from '#simulator/zfs/pool/cache-file.ts';
import { parsePoolProperty } from '#simulator/zfs/pool-property-value.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { findVdev } from '#simulator/zfs/vdev/find.ts';
import { changeSetting, parseVdevSetting } from '#simulator/zfs/vdev/settings.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { logHistory } from '../openzfs/history.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { failUnsimulated } from '../openzfs/unsimulated.ts';
import { poolValueProblemText } from './property-text.ts';

/** EINVAL, which upstream returns directly as the exit status. */
const INVALID = 22;

function warnOfCompatibility(call: Invocation, pool: Pool, compatibility: string): void {
  const wanted = compatibleFeatures(call.ctx.world.zfs[call.host]?.version ?? '2.4', compatibility);
  const hasMore = Object.entries(pool.features).some(
    ([name, state]) => state !== 'disabled' && !wanted.has(name),
  );
  if (!hasMore) return;
  call.err(`Warning: one or more features already enabled on pool '${pool.name}'`);
  call.err('are not present in this compatibility set.');
}

function enableFeature(call: Invocation, pool: Pool, feature: string): void {
  const version = call.ctx.world.zfs[call.host]?.version ?? '2.4';
  if (!compatibleFeatures(version, pool.properties.compatibility ?? 'off').has(feature)) {
    call.fail(
      `Error: cannot enable feature '${feature}' on pool '${pool.name}'\n` +
        "as it is not specified in this pool's current compatibility set.\n" +
        "Consider setting 'compatibility' to a less restrictive set, or to 'off'.",
    );
  }
  pool.features = withEnabledFeatures(pool.features, [feature]);
}

function assign(call: Invocation, pool: Pool, typed: string, text: string): void {
  const stored = parsePoolProperty(typed, text, { occasion: 'set', pool: pool.name });
  if (!stored.ok) {
    const reason = poolValueProblemText(stored.problem);
    const isUnreadable = stored.problem.rule === 'pool-property.compatibility';
    call.fail(isUnreadable ? `Error: ${reason}` : `cannot set property for '${pool.name}': ${reason}`);
  }
  const { name, value } = stored;
  if (name === 'bootfs' && value !== '' && !pool.content.datasets[value]) {
    call.fail(`cannot set property for '${pool.name}': no such pool or dataset`);
  }
  if (name === 'compatibility') warnOfCompatibility(call, pool, value);
  if (name.startsWith('feature@')) enableFeature(call, pool, name.slice('feature@'.length));
  else pool.properties = { ...pool.properties, [name]: value };
  if (name === 'cachefile') writeCacheFile(call.ctx, call.host);
}

function assignToVdev(call: Invocation, pool: Pool, name: string, typed: string, text: string): void {
  const found = findVdev(pool, name);
  if (found?.kind !== 'vdev')
    call.fail(`cannot find '${name}' in '${pool.name}': device not in pool`, INVALID);
  const stored = parseVdevSetting(typed, text);
  if (!stored.ok) {
    if ('isPending' in stored) failUnsimulated(call);
    const reason = poolValueProblemText(stored.problem);
    call.fail(`cannot set property ${typed} for ${name} on ${pool.name}: ${reason}`);
  }
  changeSetting(pool, found, stored.name, stored.value);
}

function setProperty(call: Invocation): number {
  call.properties = 'pool';
  const [word, name, vdev, ...more] = call.args;
  if (word?.startsWith('-') === true) call.usage(`invalid option '${word.charAt(1) || '\0'}'`);
  if (word === undefined) call.usage('missing property=value argument');
  if (name === undefined) call.usage('missing pool name');
  if (more.length > 0) call.usage('too many pool names');
  const at = word.indexOf('=');
  if (at < 0) call.usage('missing value in property=value argument');
  const pool = poolByName(call.ctx.world, call.host, name);
  if (!pool) call.fail(`cannot open '${name}': is not a pool`, INVALID);
  if (vdev === undefined) assign(call, pool, word.slice(0, at), word.slice(at + 1));
  else assignToVdev(call, pool, vdev, word.slice(0, at), word.slice(at + 1));
  logHistory(call, pool);
  return 0;
}

export const set: Subcommand = {
  name: 'set',
  synopsis: ['set <property=value> <pool>', 'set <vdev_property=value> <pool> <vdev>'],
  options: { short: '' },
  operands: ['property', 'pool', 'vdev'],
  run: (call) => syncProgram(() => setProperty(call)),
};
