/**
 * Serialises a World as JSON, preserving the shared references that plain JSON would lose. The text is a cache for
 * the build that wrote it: it has no version, and must never be stored for a user.
 */
import type { ShellWorld } from '#shell/types.ts';

type Path = readonly string[];
type Container = Record<string, unknown>;

interface Packed {
  /** The World, with `null` at each path that the lists below fill in. */
  readonly world: ShellWorld;
  /** Pairs of a path and the earlier path that holds the same object or long text. */
  readonly repeats: readonly (readonly [Path, Path])[];
  /** Pairs of a path and a number that JSON cannot express. Without a number, the value is `undefined`. */
  readonly specials: readonly (readonly [Path, string?])[];
}

/**
 * The length from which equal strings are stored only once. Keys and certificates repeat on every node, too far apart
 * for gzip to compress.
 */
const SHARED_TEXT_LENGTH = 200;

/** A value's position in the World. Few values need their whole path, so it is built on demand. */
interface Place {
  readonly parent: Place | undefined;
  readonly key: string | number;
}

const pathOf = (place: Place | undefined): Path =>
  place ? [...pathOf(place.parent), String(place.key)] : [];

const isPlain = (value: object) => Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;

/**
 * Serialises a World.
 * @throws TypeError that names the path of a value that is not plain data.
 */
export function packWorld(world: Readonly<ShellWorld>): string {
  const places = new Map<unknown, Place | undefined>();
  const repeats: [Path, Path][] = [];
  const specials: [Path, string?][] = [];

  function pack(value: unknown, place: Place | undefined): unknown {
    if (value === null || typeof value === 'boolean') return value;
    if (typeof value === 'string' && value.length < SHARED_TEXT_LENGTH) return value;
    if (typeof value === 'number' && Number.isFinite(value) && !Object.is(value, -0)) return value;
    if (value === undefined || typeof value === 'number') {
      const path = pathOf(place);
      specials.push(value === undefined ? [path] : [path, value === 0 ? '-0' : String(value)]);
      return null;
    }
    if (places.has(value)) {
      repeats.push([pathOf(place), pathOf(places.get(value))]);
      return null;
    }
    places.set(value, place);
    if (typeof value === 'string') return value;
    if (typeof value !== 'object' || !isPlain(value))
      throw new TypeError(`The World has a value that is not plain data at ${pathOf(place).join('.')}.`);
    if (Array.isArray(value)) return Array.from(value, (item, key) => pack(item, { parent: place, key }));
    const copy: Container = { ...value };
    for (const key of Object.keys(copy)) copy[key] = pack(copy[key], { parent: place, key });
    return copy;
  }

  return JSON.stringify({ world: pack(world, undefined), repeats, specials });
}

export function unpackWorld(text: string): ShellWorld {
  const { world, repeats, specials }: Packed = JSON.parse(text);
  const read = (path: Path) => path.reduce<unknown>((parent, key) => (parent as Container)[key], world);
  const write = (path: Path, value: unknown) => {
    (read(path.slice(0, -1)) as Container)[path.at(-1) ?? ''] = value;
  };
  for (const [path, first] of repeats) write(path, read(first));
  for (const [path, number] of specials) write(path, number === undefined ? undefined : Number(number));
  return world;
}
