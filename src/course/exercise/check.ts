/** Parses a check from an exercise file into a tree, and evaluates it. */
import { type CheckDefinition, kindOf, readArgument } from './checks/define.ts';
import { CHECKS } from './checks/index.ts';
import type { ExerciseCode, Goal, World } from './exercise.ts';

/**
 * A check as written in a file. One key names the check; others, such as `id`, belong to the enclosing goal or guard.
 */
export type WrittenCheck = Readonly<Record<string, unknown>>;

export interface NamedCheck {
  readonly kind: 'named';
  readonly name: string;
  readonly definition: CheckDefinition;
  /** The arguments as written in the file, by parameter name. */
  readonly args: Readonly<Record<string, unknown>>;
}

/**
 * A parsed check: one from the built-in catalogue (`named`), a custom one from the exercise's `checks.ts` (`own`), or
 * a logical combination.
 */
export type Check =
  | NamedCheck
  | { readonly kind: 'own'; readonly name: string }
  | { readonly kind: 'not'; readonly check: Check }
  | { readonly kind: 'all' | 'any'; readonly checks: readonly Check[] };

const NAMED_CHECKS = Object.entries(CHECKS);

/** Parses a check that has already been validated against the schema. */
export function readCheck(written: WrittenCheck): Check {
  if (written.not) return { kind: 'not', check: readCheck(written.not as WrittenCheck) };
  if (written.own) return { kind: 'own', name: String(written.own) };
  const parts = written.all ?? written.any;
  if (Array.isArray(parts)) return { kind: written.all ? 'all' : 'any', checks: parts.map(readCheck) };
  const [name, definition] = NAMED_CHECKS.find(([known]) => known in written) ?? [];
  if (!name || !definition) throw new RangeError(`There is no check in ${JSON.stringify(written)}.`);
  const value = written[name];
  const isByName = typeof value === 'object' && !Array.isArray(value);
  const [first = ''] = Object.keys(definition.parameters);
  return { kind: 'named', name, definition, args: isByName ? { ...value } : { [first]: value } };
}

export function leavesOf(check: Check): readonly Extract<Check, { name: string }>[] {
  if ('name' in check) return [check];
  return check.kind === 'not' ? leavesOf(check.check) : check.checks.flatMap(leavesOf);
}

export function predicateOf(check: Check, code: ExerciseCode): (world: World) => boolean {
  if (check.kind === 'named') {
    const { parameters, holds } = check.definition;
    const given = Object.entries(parameters).filter(([name]) => check.args[name] !== undefined);
    const args = Object.fromEntries(
      given.map(([name, kind]) => [name, readArgument(kindOf(kind), check.args[name])]),
    );
    return (world) => holds(world, args as Parameters<typeof holds>[1]);
  }
  if (check.kind === 'own') {
    const own = code.checks?.[check.name];
    if (!own) throw new RangeError(`checks.ts exports no check '${check.name}'.`);
    return own;
  }
  if (check.kind === 'not') {
    const inner = predicateOf(check.check, code);
    return (world) => !inner(world);
  }
  const parts = check.checks.map((part) => predicateOf(part, code));
  return (world) =>
    check.kind === 'all' ? parts.every((part) => part(world)) : parts.some((part) => part(world));
}

/** For a check about a single host, returns that host and a function that builds the same check for another host. */
function localHostOf(check: Check) {
  if (check.kind !== 'named' || !check.definition.isLocal) return undefined;
  const [parameter = ''] =
    Object.entries(check.definition.parameters).find(([, kind]) => kind === 'host') ?? [];
  return {
    name: check.name,
    host: String(check.args[parameter]),
    on: (host: string): NamedCheck => ({ ...check, args: { ...check.args, [parameter]: host } }),
  };
}

/**
 * Builds the detector for a goal that was met on the wrong host. Ignores hosts for which a sibling goal has the same
 * check.
 */
export function wrongHostDetector(check: Check, siblings: readonly Check[]): Goal['elsewhere'] {
  const place = (check.kind === 'all' ? check.checks : [check]).map(localHostOf).find(Boolean);
  if (!place) return undefined;
  const wanted = siblings
    .flatMap(leavesOf)
    .map(localHostOf)
    .flatMap((other) => (other?.name === place.name ? [other.host] : []));
  return {
    host: place.host,
    find: (world) =>
      Object.keys(world.hardware.hosts).filter(
        (host) => !wanted.includes(host) && predicateOf(place.on(host), {})(world),
      ),
  };
}
