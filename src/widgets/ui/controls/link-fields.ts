/**
 * Formats for writing a widget's settings into URL fields and reading them back, and `linkCodec`, which combines
 * them.
 */
import type { SettingsCodec } from '../frame/useLinkedSettings.ts';
import type { Format } from './link-format.ts';

export { duration, share } from './quantity-formats.ts';

export type { Format };

/** The values of a slider: an evenly spaced range, or a list in ascending order. */
export type Stops =
  { readonly min: number; readonly max: number; readonly step?: number } | readonly number[];

export const anyText: Format<string> = { read: String, write: String };

export const oneOf = <const Value extends string | number>(values: readonly Value[]): Format<Value> => ({
  read: (text) => values.find((value) => String(value) === text) ?? null,
  write: String,
});

/** The format of a boolean, written as the text `on` or `off`. */
export const flag = (on: string, off: string): Format<boolean> => ({
  read: (text) => (text === on || text === off ? text === on : null),
  write: (isOn) => (isOn ? on : off),
});

/** The format of a non-negative decimal number that satisfies `isAllowed`. */
export const numberWhere = (isAllowed: (value: number) => boolean): Format<number> => ({
  read: (text) => (/^\d+(\.\d+)?$/.test(text) && isAllowed(Number(text)) ? Number(text) : null),
  write: String,
});

/** The format of a number from `min` to `max`, in increments of `step`. */
export const whole = (min: number, max: number, step = 1) =>
  numberWhere((value) => value >= min && value <= max && Number.isInteger((value - min) / step));

/** Returns a format for each slider setting, which accepts only that slider's values. */
export const sliders = (ranges: Readonly<Record<string, Stops>>) =>
  Object.fromEntries(
    Object.entries(ranges).map(([key, stops]) => [
      key,
      'min' in stops
        ? whole(stops.min, stops.max, stops.step)
        : numberWhere((value) => stops.includes(value)),
    ]),
  );

export const list = <Item>(
  item: Format<Item>,
  separator: string,
  max = Infinity,
): Format<readonly Item[]> => ({
  read: (text) => {
    const items = text === '' ? [] : text.split(separator).map((part) => item.read(part));
    return items.length <= max && items.every((one) => one !== null) ? items : null;
  },
  write: (items) => items.map((one) => item.write(one)).join(separator),
});

/** The format of an object, written as its values in the order of `columns`: `mirror.2.hdd4`. */
export function row<Row>(
  separator: string,
  columns: { readonly [Key in keyof Row]: Format<Row[Key]> },
): Format<Row> {
  const keys = Object.keys(columns) as (keyof Row)[];
  return {
    read: (text) => {
      const parts = text.split(separator);
      const entries = keys.map((key, at) => [key, columns[key].read(parts[at] ?? '')]);
      const isValid = parts.length === keys.length && entries.every(([, value]) => value !== null);
      return isValid ? Object.fromEntries(entries) : null;
    },
    write: (value) => keys.map((key) => columns[key].write(value[key])).join(separator),
  };
}

/** Wraps a format so that its field is omitted from the link while it has its default value. */
export const optional = <Value>(format: Format<Value>): Format<Value> => ({
  ...format,
  read: (text) => (text === '' ? null : format.read(text)),
  isOptional: true,
});

/** The format of a setting that may be undefined. The link has its field exactly if it is set. */
export const ifSet = <Value>(format: Format<Value>): Format<Value | undefined> => ({
  ...optional(format),
  write: (value) => (value === undefined ? '' : format.write(value)),
  isUnsetByDefault: true,
});

/** A format for each setting. In the link a field has the setting's name, unless another one is given. */
export type LinkFields<Settings> = {
  readonly [Key in keyof Settings]?: Format<Settings[Key]> | readonly [name: string, Format<Settings[Key]>];
};

interface Options<Settings> {
  /** The values of fields that a link leaves out; a field without one is required. Defaults to the initial settings. */
  readonly defaults?: Partial<Settings>;
  /** Checks the rules between fields, and returns null if one is broken. */
  readonly check?: (settings: Settings) => Settings | null;
}

/** Builds the codec that converts a widget's settings to and from URL fields. */
export function linkCodec<Settings extends object>(
  id: string,
  initial: Settings,
  fields: NoInfer<LinkFields<Settings>>,
  { defaults: given = initial, check = (settings) => settings }: NoInfer<Options<Settings>> = {},
): SettingsCodec<Settings> {
  const entries = (Object.keys(fields) as (keyof Settings & string)[]).map((key) => {
    const field = fields[key] as Format<unknown> | readonly [string, Format<unknown>];
    const [name, format] = 'read' in field ? [key, field] : field;
    return { key, name, format };
  });
  const unset = entries.filter(({ format }) => format.isUnsetByDefault).map(({ key }) => [key, undefined]);
  const defaults: Partial<Settings> = { ...given, ...Object.fromEntries(unset) };
  return {
    id,
    initial,
    encode: (settings) =>
      Object.fromEntries(
        entries.flatMap(({ key, name, format }) => {
          const text = format.write(settings[key]);
          return format.isOptional && text === format.write(defaults[key]) ? [] : [[name, text]];
        }),
      ),
    decode: (texts) => {
      const settings = { ...initial, ...defaults };
      for (const { key, name, format } of entries) {
        const text = texts[name];
        if (text === undefined && key in defaults) continue;
        const value = text === undefined ? null : format.read(text);
        if (value === null) return null;
        Object.assign(settings, { [key]: value });
      }
      return check(settings);
    },
  };
}
