/** Types and constructors for dataset property definitions. */

export type DatasetObjectType = 'filesystem' | 'volume' | 'snapshot' | 'bookmark';

/**
 * `readonly`: computed. `inherit`: set here or taken from the nearest parent that sets it. `default`: set here or not at
 * all. `onetime`: at creation only, inherited; `onetime-default`: at creation only, not inherited.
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
  /** The column widens to fit its content, although the property is numeric. */
  readonly isFlexible?: boolean;
  /** Omitted from `all` and from property lists. */
  readonly isHidden?: boolean;
}

export const FILESYSTEM: readonly DatasetObjectType[] = ['filesystem'];
export const VOLUME: readonly DatasetObjectType[] = ['volume'];
export const SNAPSHOT: readonly DatasetObjectType[] = ['snapshot'];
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
