/** `zfs set` and `inherit`. */

import { setProperty } from '#simulator/zfs/dataset/set.ts';
import { changeSnapshot } from '#simulator/zfs/dataset/snapshot.ts';
import { findDatasetProperty, isUserProperty } from '#simulator/zfs/dataset-properties.ts';
import { refusalText } from '#simulator/zfs/texts/dataset-refusal.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { logHistory } from '../openzfs/history.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { walkDatasets } from './dataset-walk.ts';
import { DATASETS } from './open-dataset.ts';
import { type Assignments, addAssignment } from './property-arguments.ts';
import { storedValues } from './stored-values.ts';

/** The exit status that results from `return (-1)` in C. */
const FAILED = 255;

/** Counts the leading `property=value` operands. */
function countAssignments(call: Invocation, operands: readonly string[]): number {
  const [first] = operands;
  if (first === undefined) call.usage('missing arguments');
  if (operands.length === 1) {
    call.usage(first.includes('=') ? 'missing dataset name(s)' : 'missing property=value argument(s)');
  }
  const count = operands.findIndex((word) => !word.includes('='));
  if (count < 0) call.usage('missing dataset name(s)');
  // As upstream, check the argument order only if at least one assignment comes first.
  if (count > 0 && operands.slice(count).some((word) => word.includes('='))) {
    call.usage('invalid argument order');
  }
  return count;
}

function set(call: Invocation): number {
  const given = call.options();
  const { operands } = given;
  const count = countAssignments(call, operands);
  const props: Assignments = new Map();
  for (const word of operands.slice(0, count)) {
    if (!addAssignment(call, props, word)) call.end(FAILED);
  }
  if (given.has('u') && props.has('mountpoint')) throw new NotSimulated('set -u');
  const { found, areAllThere } = walkDatasets(call, operands.slice(count), {
    types: DATASETS,
    isRecursive: false,
  });
  for (const named of found) assign(call, named, props);
  return areAllThere ? 0 : 1;
}

function assign(call: Invocation, { name, pool, dataset, type }: DatasetHandle, props: Assignments): void {
  const what = `cannot set property for '${name}'`;
  const values = storedValues(call, props, { type: dataset.type, isCreating: false }, what, FAILED);
  if (type === 'snapshot') {
    changeSnapshot(call.ctx, call.host, pool, name, (old) => ({
      ...old,
      properties: { ...old.properties, ...values },
    }));
  } else {
    for (const [property, value] of Object.entries(values)) {
      const result = setProperty(call.ctx, call.host, pool, name, property, value);
      if (!result.ok) call.fail(`${what}: ${refusalText(result.refusal)}`, FAILED);
    }
  }
  logHistory(call, pool);
}

export const setCommand: Subcommand = {
  name: 'set',
  synopsis: ['set [-u] <property=value> ... <filesystem|volume|snapshot> ...'],
  options: { short: 'u' },
  operands: ['property', 'dataset'],
  run: (call) => syncProgram(() => set(call)),
};

/** Properties that are cleared rather than inherited. */
const LIMITS = ['quota', 'reservation', 'refquota', 'refreservation'];

function requireInheritable(call: Invocation, typed: string, isReverting: boolean): void {
  const property = findDatasetProperty(typed);
  if (property === undefined) {
    if (!isUserProperty(typed)) call.usage(`invalid property '${typed}'`);
    return;
  }
  const { name, attribute } = property;
  const isFixed = attribute === 'readonly' || attribute === 'onetime' || attribute === 'onetime-default';
  if (isFixed) call.fail(`${typed} property is read-only`);
  if (attribute !== 'inherit' && !isReverting) {
    call.err(`'${typed}' property cannot be inherited`);
    if (LIMITS.includes(name)) {
      call.err(`use 'zfs set ${typed}=none' to clear`);
      call.err(`use 'zfs inherit -S ${typed}' to revert to received value`);
    }
    call.end(1);
  }
  if (isReverting && (name === 'volsize' || name === 'version')) {
    call.fail(`'${typed}' property cannot be reverted to a received value`);
  }
}

function inherit(call: Invocation): number {
  const given = call.options();
  const [property, ...names] = given.operands;
  if (property === undefined) call.usage('missing property argument');
  if (names.length === 0) call.usage('missing dataset argument');
  requireInheritable(call, property, given.has('S'));
  const { found, areAllThere } = walkDatasets(call, names, { types: DATASETS, isRecursive: given.has('r') });
  const native = findDatasetProperty(property)?.name ?? property;
  // ZFS keeps a received value but hides it, for which the simulator has no state.
  if (!given.has('S') && found.some(({ dataset }) => dataset.received[native] !== undefined))
    throw new NotSimulated('inherit for a received value');
  for (const { name, pool, type } of found) {
    if (type === 'snapshot')
      changeSnapshot(call.ctx, call.host, pool, name, (old) => {
        const { [native]: _, ...properties } = old.properties;
        return { ...old, properties };
      });
    if (type === 'snapshot' || type === 'bookmark') continue;
    const result = setProperty(call.ctx, call.host, pool, name, native, undefined);
    if (!result.ok) call.fail(`cannot inherit ${property} for '${name}': ${refusalText(result.refusal)}`);
    logHistory(call, pool);
  }
  return areAllThere ? 0 : 1;
}

export const inheritCommand: Subcommand = {
  name: 'inherit',
  synopsis: ['inherit [-rS] <property> <filesystem|volume|snapshot> ...'],
  options: { short: 'rS' },
  operands: ['property', 'dataset'],
  run: (call) => syncProgram(() => inherit(call)),
};
