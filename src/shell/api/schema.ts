/** Types for API responses, and the schemas that control how the CLI tools print them. */

export type ApiValue = undefined | null | boolean | number | string | readonly ApiValue[] | ApiObject;

export interface ApiObject {
  readonly [key: string]: ApiValue;
}

/** Checks whether the value is an object other than an array. */
export function isObject(value: ApiValue): value is ApiObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** One property of an object. */
export interface Property {
  readonly type: 'string' | 'integer' | 'number' | 'boolean';
  readonly isOptional?: boolean;
  /** Human-readable format: `15.62 GiB`, `1h 12m 5s`, `1.27%`, `2022-11-22 10:15:03`. */
  readonly renderer?: 'bytes' | 'duration' | 'fraction' | 'timestamp' | 'utc-timestamp';
  /** The column heading; defaults to the property's name. */
  readonly title?: string;
}

export type Properties = Readonly<Record<string, Property>>;

/** The schema of a response. If `properties` is empty, all fields present are shown. */
export type ResponseSchema =
  | {
      readonly kind: 'list';
      readonly properties: Properties /** The property that names the child path. */;
      readonly child?: string;
    }
  | { readonly kind: 'object'; readonly properties: Properties }
  | { readonly kind: 'value' };

export const text: Property = { type: 'string' };
export const integer: Property = { type: 'integer' };
export const number: Property = { type: 'number' };
export const flag: Property = { type: 'boolean' };
export const bytes: Property = { type: 'integer', renderer: 'bytes' };
export const duration: Property = { type: 'integer', renderer: 'duration' };
export const fraction: Property = { type: 'number', renderer: 'fraction' };
export const timestamp: Property = { type: 'integer', renderer: 'timestamp' };

/** Marks a property as optional. */
export function optional(property: Property): Property {
  return { ...property, isOptional: true };
}

/** Sets a property's column heading. */
export function titled(title: string, property: Property): Property {
  return { ...property, title };
}
