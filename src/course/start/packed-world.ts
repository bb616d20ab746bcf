/**
 * Serialises a World as JSON, preserving the shared references that plain JSON would lose. The text is a cache for
 * the build that wrote it: it has no version, and must never be stored for a user.
 */
import type { ShellWorld } from '../../shell/types.ts';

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

const isPlain = (value: object) => Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype;

/**
 * Serialises a World.
 * @throws TypeError that names the path of a value that is not plain data.
 */
export function packWorld(world: Readonly<ShellWorld>): string {
  const places = new Map<unknown, Path>();
  const repeats: [Path, Path][] = [];
  const specials: [Path, string?][] = [];

  function pack(value: unknown, path: Path): unknown {
    if (value === null || typeof value === 'boolean') return value;
    if (typeof value === 'string' && value.length < SHARED_TEXT_LENGTH) return value;
    if (typeof value === 'number' && Number.isFinite(value) && !Object.is(value, -0)) return value;
    if (value === undefined || typeof value === 'number') {
      specials.push(value === undefined ? [path] : [path, value === 0 ? '-0' : String(value)]);
      return null;
    }
    const first = places.get(value);
    if (first) {
      repeats.push([path, first]);
      return null;
    }
    places.set(value, path);
    if (typeof value === 'string') return value;
    if (typeof value !== 'object' || !isPlain(value))
      throw new TypeError(`The World has a value that is not plain data at ${path.join('.')}.`);
    if (Array.isArray(value)) return Array.from(value, (item, at) => pack(item, [...path, String(at)]));
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, pack(item, [...path, key])]));
  }

  return JSON.stringify({ world: pack(world, []), repeats, specials });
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
