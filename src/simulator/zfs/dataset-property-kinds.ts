/** Types and constructors for dataset property definitions. */

export type DatasetObjectType = 'filesystem' | 'volume' | 'snapshot' | 'bookmark';

/**
 * How a property gets its value. `readonly`: computed. `inherit`: set on the dataset or inherited from the nearest
 * ancestor that sets it. `default`: settable but not inherited. `onetime`: settable only at creation, and inherited.
 * `onetime-default`: settable only at creation, and not inherited.
 */
export type PropertyAttribute = 'readonly' | 'inherit' | 'default' | 'onetime' | 'onetime-default';

export interface DatasetProperty {
  readonly name: string;
  /** The column heading. In lower case it is an alias for the property. */
  readonly header: string;
  readonly type: 'number' | 'text' | 'index';
  readonly attribute: PropertyAttribute;
  readonly appliesTo: readonly DatasetObjectType[];
  /** The allowed values as shown in usage and error messages. */
  readonly values: string;
  /** The default in stored form, with numbers as exact decimals; absent for computed properties. */
  readonly default?: string;
  /** Allowed values of an index property. Of several equivalent ones, the first is displayed. */
  readonly words?: readonly string[];
  /** Maps aliases to their canonical value. */
  readonly synonyms?: Readonly<Record<string, string>>;
  /** Whether the column widens to fit its content, although the property is numeric. */
  readonly isFlexible?: boolean;
  /** Whether the property is omitted from `zfs get all` and from property lists. */
  readonly isHidden?: boolean;
}

export const FILESYSTEM: readonly DatasetObjectType[] = ['filesystem'];
export const VOLUME: readonly DatasetObjectType[] = ['volume'];
export const SNAPSHOT: readonly DatasetObjectType[] = ['snapshot'];
/** The dataset types that are neither snapshots nor bookmarks. */
export const LIVE: readonly DatasetObjectType[] = ['filesystem', 'volume'];
export const FILESYSTEM_AND_SNAPSHOT: readonly DatasetObjectType[] = ['filesystem', 'snapshot'];
export const ALL_OBJECTS: readonly DatasetObjectType[] = ['filesystem', 'volume', 'snapshot'];
export const WITH_BOOKMARKS: readonly DatasetObjectType[] = [...ALL_OBJECTS, 'bookmark'];

export const ON_OFF = { values: 'on | off', words: ['off', 'on'] } as const;

/** The allowed values of an index (enumerated) property. */
export interface IndexValues {
  readonly values: string;
  /** Accepted values; parsed from `values` when absent. */
  readonly words?: readonly string[];
  readonly synonyms?: Readonly<Record<string, string>>;
}

function property(
  name: string,
  header: string,
  attribute: PropertyAttribute,
  appliesTo: readonly DatasetObjectType[],
  values: string,
  defaultValue: string | undefined,
): Omit<DatasetProperty, 'type'> {
  const base = { name, header, attribute, appliesTo, values };
  return defaultValue === undefined ? base : { ...base, default: defaultValue };
}

/** Defines a numeric property. */
export function number(
  name: string,
  header: string,
  attribute: PropertyAttribute,
  appliesTo: readonly DatasetObjectType[],
  values: string,
  defaultValue?: string,
  isFlexible = false,
): DatasetProperty {
  const base = property(name, header, attribute, appliesTo, values, defaultValue);
  return { ...base, type: 'number', ...(isFlexible ? { isFlexible } : {}) };
}

/** Defines a string property. */
export function text(
  name: string,
  header: string,
  attribute: PropertyAttribute,
  appliesTo: readonly DatasetObjectType[],
  values: string,
  defaultValue?: string,
): DatasetProperty {
  return { ...property(name, header, attribute, appliesTo, values, defaultValue), type: 'text' };
}

/** Defines an index (enumerated) property. */
export function indexed(
  name: string,
  header: string,
  attribute: PropertyAttribute,
  appliesTo: readonly DatasetObjectType[],
  { values, words, synonyms }: IndexValues,
  defaultValue?: string,
): DatasetProperty {
  return {
    ...property(name, header, attribute, appliesTo, values, defaultValue),
    type: 'index',
    words: words ?? values.split(' | '),
    ...(synonyms ? { synonyms } : {}),
  };
}
