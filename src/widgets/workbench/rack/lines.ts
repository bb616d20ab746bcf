/** Where the lines of the rack run: beside the units, each in a lane of its own, so that none crosses a text. */
import { type DrawnCopy, isHostUnit, type Rack } from '../../../course/models/faults/parts.ts';

/** A place where a line touches a unit. */
export interface Contact {
  readonly line: string;
  /** The unit's number from the top. */
  readonly unit: number;
  /** Share of the unit's height, from its top. */
  readonly at: number;
}

/** The piece of a line beside one unit. */
export interface Segment {
  readonly line: string;
  /** Lanes are counted from the units outwards. */
  readonly lane: number;
  readonly from: number;
  readonly to: number;
}

/** The pieces beside a unit, of lines that lie in the lanes in which they are named. */
export function segmentsBeside(
  unit: number,
  lines: readonly string[],
  contacts: readonly Contact[],
): readonly Segment[] {
  return lines.flatMap((line, lane): Segment[] => {
    const own = contacts.filter((contact) => contact.line === line);
    const here = own.filter((contact) => contact.unit === unit).map(({ at }) => at);
    const comes = own.some((contact) => contact.unit < unit);
    const goes = own.some((contact) => contact.unit > unit);
    if (here.length === 0 && !(comes && goes)) return [];
    const from = comes ? 0 : Math.min(...here);
    const to = goes ? 1 : Math.max(...here);
    return [{ line, lane, from, to }];
  });
}

/** Middle of a place among so many that share a height evenly. */
function middleOf(place: number, places: number): number {
  return (2 * place + 1) / (2 * places);
}

export interface Wiring {
  /** Innermost lane first. */
  readonly lines: readonly string[];
  readonly contacts: readonly Contact[];
}

/** The networks, on the right: the lowest switch has the innermost lane, so that their lines do not cross. */
export function networkWiring(rack: Rack): Wiring {
  const lines = rack.filter(({ kind }) => kind === 'switch').map(({ part }) => part.name);
  const contacts = rack.flatMap((unit, at): Contact[] => {
    if (unit.kind === 'switch') return [{ line: unit.part.name, unit: at, at: 0.5 }];
    if (!isHostUnit(unit)) return [];
    const { ports } = unit;
    return ports.map((port, place) => ({ line: port.switch, unit: at, at: middleOf(place, ports.length) }));
  });
  return { lines: lines.toReversed(), contacts };
}

/** Name of the line from a guest's node to the one that keeps a copy. */
function copyLine({ from, to }: Pick<DrawnCopy, 'from' | 'to'>): string {
  return `${from} → ${to}`;
}

/** Where a copy leaves its node, and where it arrives. */
export const COPY_AT = { from: 0.25, to: 0.75 } as const;

/** Power and copies, on the left. */
export function supplyWiring(rack: Rack): Wiring {
  const feeds = rack.filter(({ kind }) => kind === 'feed').map(({ part }) => part.name);
  const power = rack.flatMap((unit, at): Contact[] => {
    const line = unit.kind === 'feed' ? unit.part.name : unit.feed;
    return line === undefined ? [] : [{ line, unit: at, at: 0.5 }];
  });
  const copies = rack.filter(isHostUnit).flatMap((unit) => unit.copies);
  const place = (host: string) => rack.findIndex(({ part }) => part.kind === 'host' && part.name === host);
  const ways = copies
    .filter(({ from, to }, at) => copies.findIndex((other) => other.from === from && other.to === to) === at)
    .flatMap((copy): Contact[] => [
      { line: copyLine(copy), unit: place(copy.from), at: COPY_AT.from },
      { line: copyLine(copy), unit: place(copy.to), at: COPY_AT.to },
    ]);
  return { lines: [...feeds, ...new Set(copies.map(copyLine))], contacts: [...power, ...ways] };
}
