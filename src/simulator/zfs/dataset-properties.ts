/** Looks up dataset properties: native, user-defined and parameterised ones such as `userquota@name`. */
import type { DatasetProperty } from './dataset-property-kinds.ts';
import { datasetProperties } from './dataset-property-table.ts';

const byName = new Map<string, DatasetProperty>();
for (const property of datasetProperties) byName.set(property.name, property);
for (const property of datasetProperties) {
  const alias = property.header.toLowerCase();
  if (!byName.has(alias)) byName.set(alias, property);
}

/** Finds a native property by its name or its lower-case column heading. */
export function findDatasetProperty(name: string): DatasetProperty | undefined {
  return byName.get(name);
}

/** Whether the name has the form of a user property, `module:name`. */
export function isUserProperty(name: string): boolean {
  return /^[a-z0-9\-_.+ :]+$/.test(name) && name.includes(':');
}

export interface OwnerProperty {
  readonly kind: 'user' | 'group' | 'project';
  /** Whether the property counts files rather than bytes, as `userobjquota` does. */
  readonly isOfObjects: boolean;
  readonly what: 'used' | 'quota';
  /** The name or number of the user, group or project. */
  readonly owner: string;
}

/** Parses a per-user, per-group or per-project property name such as `userquota@name`; undefined for other names. */
export function ownerProperty(name: string): OwnerProperty | undefined {
  const [, kind, objects, what, owner = ''] =
    /^(user|group|project)(obj)?(used|quota)@(.*)$/.exec(name) ?? [];
  if (kind !== 'user' && kind !== 'group' && kind !== 'project') return undefined;
  return { kind, isOfObjects: objects !== undefined, what: what === 'used' ? 'used' : 'quota', owner };
}

/** Whether the name is a per-owner quota or usage property, such as `userquota@name` or `groupused@name`. */
export function isUserQuota(name: string): boolean {
  return ownerProperty(name) !== undefined;
}

/** Whether the name has the form `written@snapshot` or `written#bookmark`. */
export function isWrittenSince(name: string): boolean {
  return /^written[@#]/.test(name);
}
