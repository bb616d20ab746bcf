/** The order of `zfs list -s PROPERTY`. */
import { findDatasetProperty } from '#simulator/zfs/dataset-properties.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import type { PlainValue } from '#simulator/zfs/views/plain-value.ts';
import { compareDatasetNames } from './dataset-walk.ts';
import { columnOf, columnValue } from './property-columns.ts';

export interface SortKey {
  readonly property: string;
  readonly isReverse: boolean;
}

/** A numeric sort key, or `NaN` for values that sort as text. */
function rank(property: string, value: PlainValue): number {
  switch (value.kind) {
    case 'ratio':
      return value.hundredths;
    case 'moment':
      return value.atMs;
    case 'limit':
    case 'percent':
      return value.value ?? Number.POSITIVE_INFINITY;
    case 'extra':
      return Number(value.value);
    case 'exact':
      return Number(value.text);
    case 'word': {
      const known = findDatasetProperty(property);
      return known?.type === 'index' ? (known.words ?? []).indexOf(value.text) : Number.NaN;
    }
    default:
      return value.value;
  }
}

function compareValues(property: string, a: PlainValue, b: PlainValue): number {
  const [left, right] = [rank(property, a), rank(property, b)];
  if (!Number.isNaN(left) && !Number.isNaN(right)) return Math.sign(left - right);
  const [text, other] = [a.kind === 'word' ? a.text : '', b.kind === 'word' ? b.text : ''];
  return text === other ? 0 : text < other ? -1 : 1;
}

/** Compares two objects by one sort key. Objects without the property come last in either direction. */
function compareBy({ property, isReverse }: SortKey, a: DatasetHandle, b: DatasetHandle): number {
  if (property === 'name') return isReverse ? -compareDatasetNames(a, b) : compareDatasetNames(a, b);
  const column = columnOf(property);
  const [left, right] = [column && columnValue(a, column)?.value, column && columnValue(b, column)?.value];
  if (left === undefined || right === undefined) return (left ? 0 : 1) - (right ? 0 : 1);
  const order = compareValues(property, left, right);
  return isReverse ? -order : order;
}

export function sortDatasets(
  found: readonly DatasetHandle[],
  keys: readonly SortKey[],
): readonly DatasetHandle[] {
  if (keys.length === 0) return found;
  return found.toSorted((a, b) => {
    for (const key of keys) {
      const order = compareBy(key, a, b);
      if (order !== 0) return order;
    }
    return compareDatasetNames(a, b);
  });
}
