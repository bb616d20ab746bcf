/** Validates values against a schema, with the messages of `PVE::JSONSchema`. */
import { ownEntry, type PropertyFormat, parsePropertyString, type Schema } from './property-string.ts';

const TYPE_PATTERNS = {
  boolean: /^[01]$/,
  integer: /^[+-]?\d+$/,
  number: /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i,
  string: /^/,
} as const;

const UNKNOWN = 'property is not defined in schema and the schema does not allow additional properties';

/** The error in a property string, if any. `path` is the name of the option, which precedes that of each property. */
function propertyStringError(format: PropertyFormat, text: string, path = ''): string | undefined {
  const { properties, syntaxError } = parsePropertyString(text, format);
  if (syntaxError !== undefined) return syntaxError;
  const prefix = path && `${path}.`;
  const errorOf = (key: string) => {
    const [schema, value] = [ownEntry(format.properties, key), ownEntry(properties, key)];
    if (schema === undefined) return UNKNOWN;
    if (value !== undefined) return valueError(schema, value);
    const dependent = Object.keys(properties).find((other) => format.properties?.[other]?.requires === key);
    if (dependent) return `missing property - '${prefix}${dependent}' requires this property`;
    return schema.isRequired ? 'property is missing and it is not optional' : undefined;
  };
  const lines = Object.keys({ ...format.properties, ...properties }).flatMap((key) => {
    const error = errorOf(key);
    return error === undefined ? [] : `${prefix}${key}: ${error}`;
  });
  return lines.length === 0 ? undefined : ['format error', ...lines].join('\n');
}

/** The error in a value's format, if its schema names one (`check_format`). */
export function formatError({ format, verify }: Schema, text: string, path = ''): string | undefined {
  return (format && propertyStringError(format, text, path)) ?? verify?.(text);
}

/** The error in a value, if any. A boolean must already be `1` or `0` (`check_prop`). */
export function valueError(schema: Schema, text: string, path = ''): string | undefined {
  const { type, choices, pattern, minimum = -Infinity, maximum = Infinity, maxLength = Infinity } = schema;
  if (!TYPE_PATTERNS[type].test(text)) return `type check ('${type}') failed - got '${text}'`;
  const error = formatError(schema, text, path);
  if (error !== undefined) return `invalid format - ${error}`;
  if (pattern?.test(text) === false) return 'value does not match the regex pattern';
  if (text.length > maxLength) return `value may only be ${maxLength} characters long`;
  if (Number(text) > maximum) return `value must have a maximum value of ${maximum}`;
  if (Number(text) < minimum) return `value must have a minimum value of ${minimum}`;
  return choices?.includes(text) === false
    ? `value '${text}' does not have a value in the enumeration '${choices.join(', ')}'`
    : undefined;
}
