/** How the arrow keys walk through the rack: sideways within a unit, up and down from unit to unit. */
import { keyOf, type Part, partsOf, type Rack } from '../../../course/models/faults/parts.ts';

const SIDEWAYS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowLeft: -1 };
const UPWARDS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/** The same part of another unit: `sda` stays `sda`; its first part where there is none like it. */
function counterpart(parts: readonly Part[], { kind, name }: Part): Part | undefined {
  return parts.find((part) => part.kind === kind && part.name === name) ?? parts[0];
}

/** Where a key leads from a part; undefined when it means nothing, or nothing lies there. */
export function stepFrom(rack: Rack, from: string, key: string): Part | undefined {
  const units = rack.map(partsOf);
  const row = units.findIndex((parts) => parts.some((part) => keyOf(part) === from));
  const parts = units[row] ?? [];
  const at = parts.findIndex((part) => keyOf(part) === from);
  const part = parts[at];
  if (!part) return undefined;
  if (key === 'Home') return parts[0];
  if (key === 'End') return parts.at(-1);
  const aside = SIDEWAYS[key];
  if (aside !== undefined) return parts[at + aside];
  const up = UPWARDS[key];
  return up === undefined ? undefined : counterpart(units[row + up] ?? [], part);
}
