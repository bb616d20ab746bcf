/** Links and presets for settings that consist of numbers and switches. */
import type { SettingsCodec } from '../frame/useLinkedSettings.ts';

export type Range =
  | { readonly min: number; readonly max: number; readonly step?: number }
  | readonly number[];

export const SWITCH = [0, 1] as const;

function isIn(range: Range, value: number): boolean {
  if (!('min' in range)) return range.includes(value);
  return (
    value >= range.min && value <= range.max && Number.isInteger((value - range.min) / (range.step ?? 1))
  );
}

/** A field that is missing keeps its initial value. One outside its range damages the link. */
export function numberCodec<Key extends string>(
  id: string,
  initial: Readonly<Record<Key, number>>,
  ranges: Readonly<Record<Key, Range>>,
): SettingsCodec<Readonly<Record<Key, number>>> {
  const keys = Object.keys(ranges) as Key[];
  return {
    id,
    initial,
    encode: (settings) => Object.fromEntries(keys.map((key) => [key, String(settings[key])])),
    decode: (fields) => {
      const settings: Record<Key, number> = { ...initial };
      for (const key of keys) {
        const field = fields[key];
        if (field === undefined) continue;
        if (field.trim() === '' || !isIn(ranges[key], Number(field))) return null;
        settings[key] = Number(field);
      }
      return settings;
    },
  };
}

/** Are the settings those of the preset, wherever the time slider `at` stands? */
export function matches(preset: Readonly<Record<string, number>>, settings: typeof preset): boolean {
  return Object.keys(preset).every((key) => key === 'at' || preset[key] === settings[key]);
}
