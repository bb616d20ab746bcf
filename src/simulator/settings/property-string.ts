/** Reads and writes property strings such as `vmdata:8,ssd=1` (`parse_property_string`). `check.ts` validates them. */
import { normaliseBoolean } from './values.ts';

/** What an option or a property accepts. */
export interface Schema {
  readonly type: 'boolean' | 'integer' | 'number' | 'string';
  /** The value that applies if none is set. */
  readonly default?: string;
  readonly isRequired?: boolean;
  /** Another property that must be set together with this one. */
  readonly requires?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly maxLength?: number;
  readonly choices?: readonly string[];
  readonly pattern?: RegExp;
  /** Checks a named format, such as a DNS name. Returns the reason if the text does not have it. */
  readonly verify?: (text: string) => string | undefined;
  /** Set if the value is a property string. */
  readonly format?: PropertyFormat;
}

export interface PropertyFormat {
  /** The property whose key may be left out. */
  readonly defaultKey?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  /** Other names of properties. `keyAs` receives the name itself: `virtio=MAC` sets both `macaddr` and `model`. */
  readonly aliases?: Readonly<Record<string, { readonly of: string; readonly keyAs?: string }>>;
}

export type Properties = Readonly<Record<string, string>>;

/** Looks up a key that a user typed, which may be `constructor`. */
export function ownEntry<T>(table: Readonly<Record<string, T>> | undefined, key: string): T | undefined {
  return table !== undefined && Object.hasOwn(table, key) ? table[key] : undefined;
}

/** Adds one comma-separated part to `found`. Returns the syntax error instead, if there is one. */
function addPart(found: Map<string, string>, part: string, format: PropertyFormat): string | undefined {
  const [, named, value = part] = /^([^=]+)=(.+)$/.exec(part) ?? [];
  if (named === undefined && part.includes('=')) return 'missing key in comma-separated list property';
  const typed = named ?? format.defaultKey;
  if (typed === undefined) return 'value without key, but schema does not define a default key';
  if (found.has(typed)) return `duplicate key in comma-separated list property: ${typed}`;
  const { of: key = typed, keyAs } = ownEntry(format.aliases, typed) ?? {};
  if (keyAs !== undefined) {
    if (found.has(keyAs)) return `key alias '${keyAs}' is already defined`;
    found.set(keyAs, typed);
  }
  // Proxmox VE translates a boolean only after its key: `agent: enabled=yes` is valid, `agent: yes` is not.
  const isBoolean = named !== undefined && ownEntry(format.properties, key)?.type === 'boolean';
  found.set(key, isBoolean ? normaliseBoolean(value) : value);
  return undefined;
}

/** Returns the properties that can be read, with booleans as `1` or `0`, and the first syntax error. */
export function parsePropertyString(
  text: string,
  format: PropertyFormat,
): { readonly properties: Properties; readonly syntaxError: string | undefined } {
  const found = new Map<string, string>();
  const errors = text
    .split(',')
    .map((part) => (part.trim() === '' ? undefined : addPart(found, part, format)));
  return { properties: Object.fromEntries(found), syntaxError: errors.find(Boolean) };
}

/** The properties of a string, without validation. Unknown keys are kept, and defaults are not filled in. */
export function readProperties(text: string | undefined, format: PropertyFormat = {}): Properties {
  return parsePropertyString(text ?? '', format).properties;
}

/** Writes the leading parts as they are, then the properties sorted by key. */
export function formatProperties(properties: Properties, ...leading: readonly string[]): string {
  const keys = Object.keys(properties).sort();
  return [...leading, ...keys.map((key) => `${key}=${properties[key]}`)].join(',');
}
