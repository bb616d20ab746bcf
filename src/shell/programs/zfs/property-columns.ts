/** Parses the property lists of `zfs list -o` and `zfs get` into columns. */
import {
  findDatasetProperty,
  isUserProperty,
  isUserQuota,
  isWrittenSince,
  ownerProperty,
} from '#simulator/zfs/dataset-properties.ts';
import { datasetProperties } from '#simulator/zfs/dataset-property-table.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import { nativeValue, nonNativeValue } from '#simulator/zfs/views/dataset-values.ts';
import type { SourcedValue } from '#simulator/zfs/views/plain-value.ts';
import { type Column, customColumn, nativeColumn } from '../openzfs/columns.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { type AccountContext, ownerName } from './accounts.ts';

/** The expansion of `space`. */
const SPACE = 'name,avail,used,usedsnap,usedds,usedrefreserv,usedchild';

export function isKnownProperty(name: string): boolean {
  return findDatasetProperty(name) !== undefined;
}

/** All native properties, in the order of the table. */
export function allColumns(): readonly Column[] {
  return datasetProperties.filter(({ isHidden }) => isHidden !== true).map(nativeColumn);
}

/** The column of one property; undefined when there is none of this name. */
export function columnOf(name: string): Column | undefined {
  const known = findDatasetProperty(name);
  if (known) return nativeColumn(known);
  if (isUserQuota(name) || isWrittenSince(name)) return customColumn(name, true);
  return isUserProperty(name) ? customColumn(name) : undefined;
}

/** Parses a comma-separated property list. Returns undefined for `all`. An invalid property ends the command. */
export function readColumns(call: Invocation, list: string): readonly Column[] | undefined {
  if (list === 'all') return undefined;
  if (list === '') call.usage('bad property list: no properties specified');
  return list
    .split(',')
    .flatMap((name) => (name === 'space' ? SPACE.split(',') : [name]))
    .map((name) => {
      if (name === '') call.usage('bad property list: empty property name');
      return columnOf(name) ?? call.usage(`bad property list: invalid property '${name}'`);
    });
}

/** A dataset's value for a column. `accounts` resolves user and group ids. */
export function columnValue(
  named: DatasetHandle,
  { name }: Column,
  accounts?: AccountContext,
): SourcedValue | undefined {
  const known = findDatasetProperty(name);
  if (known) return nativeValue(named, known);
  const owned = accounts && ownerProperty(name);
  if (!owned) return nonNativeValue(named, name);
  const owner = ownerName(accounts, owned);
  return owner === undefined
    ? undefined
    : nonNativeValue(named, `${name.slice(0, name.indexOf('@'))}@${owner}`);
}
