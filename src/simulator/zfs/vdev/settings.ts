/** Validates and sets vdev properties (`vdev_prop_set()`). */
import { isUserProperty } from '../dataset-properties.ts';
import { readSize } from '../parse-size.ts';
import type { PoolValueProblem } from '../pool-property-value.ts';
import type { Pool } from '../types.ts';
import { changeTopLevel, editVdev } from './edit.ts';
import type { PlacedVdev } from './find.ts';
import { findVdevProperty } from './properties.ts';
import type { VdevSettings } from './types.ts';

/** Error thresholds of the event daemon. */
const LIMITS = ['checksum_n', 'checksum_t', 'io_n', 'io_t', 'slow_io_n', 'slow_io_t'];

/** The simulated properties and their defaults. */
export const SETTING_DEFAULTS: VdevSettings = {
  comment: '-',
  failfast: 'on',
  ...Object.fromEntries(LIMITS.map((name) => [name, '-'])),
};

/** The result of parsing a vdev property assignment. */
export type StoredSetting =
  /** A valid assignment. An absent `value` resets the property. */
  | { readonly ok: true; readonly name: string; readonly value?: string }
  | { readonly ok: false; readonly problem: PoolValueProblem }
  /** Valid in OpenZFS, but not simulated. */
  | { readonly ok: false; readonly isPending: true };

function refuse(problem: PoolValueProblem): StoredSetting {
  return { ok: false, problem };
}

/** Parses the assignment `typed=text`, where `typed` is the property name or alias as entered. */
export function parseVdevSetting(typed: string, text: string): StoredSetting {
  const property = findVdevProperty(typed);
  if (!property) {
    return isUserProperty(typed)
      ? { ok: false, isPending: true }
      : refuse({ rule: 'vdev-property.unknown', name: typed });
  }
  const { name, type, values } = property;
  if (property.isReadOnly) return refuse({ rule: 'pool-property.read-only', name: typed });
  if (type === 'index' && !values.split(' | ').includes(text)) {
    return refuse({ rule: 'pool-property.words', name: typed, values });
  }
  if (!Object.hasOwn(SETTING_DEFAULTS, name)) return { ok: false, isPending: true };
  if (type !== 'number') return { ok: true, name, value: text };
  if (text === 'none') return { ok: true, name };
  const size = readSize(text);
  return size.ok
    ? { ok: true, name, value: String(size.value) }
    : refuse({ rule: 'pool-property.size', problem: size.problem });
}

/** Sets a vdev property, or resets it if `value` is absent. */
export function changeSetting(
  pool: Pool,
  { top, vdev }: Pick<PlacedVdev, 'top' | 'vdev'>,
  name: string,
  value?: string,
): void {
  const { [name]: _, ...others } = vdev.settings ?? {};
  const settings = value === undefined ? others : { ...others, [name]: value };
  changeTopLevel(pool, top.id, (own) => ({
    ...own,
    vdev: editVdev(own.vdev, vdev.guid, (found) => ({ ...found, settings })),
  }));
}
