/** Options shared by `zfs list` and `zfs get`: object types and recursion depth. */
import type { NamedType } from '#simulator/zfs/names.ts';
import type { LongOption } from '../getopt.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import type { Walk } from './dataset-walk.ts';

export const JSON_OPTIONS: readonly LongOption[] = [
  { name: 'json', key: 'j' },
  { name: 'json-int', key: 'json-int' },
];

const EVERYTHING: readonly NamedType[] = ['filesystem', 'volume', 'snapshot', 'bookmark'];

const TYPES: Readonly<Record<string, readonly NamedType[]>> = {
  filesystem: ['filesystem'],
  fs: ['filesystem'],
  volume: ['volume'],
  vol: ['volume'],
  snapshot: ['snapshot'],
  snap: ['snapshot'],
  bookmark: ['bookmark'],
  all: EVERYTHING,
};

/** Parses the types of `-t`. An invalid one ends the command. */
export function readTypes(call: Invocation, list: string): readonly NamedType[] {
  const types = list.split(',').flatMap((word) => {
    if (!Object.hasOwn(TYPES, word)) call.usage(`invalid type '${word}'`);
    return TYPES[word] ?? [];
  });
  return EVERYTHING.filter((type) => types.includes(type));
}

/** Ends the command unless the value of `-d` is a non-negative integer. */
export function checkDepth(call: Invocation, text: string): void {
  if (!/^\s*[+-]?\d+$/.test(text)) call.usage(`${text} is not an integer`);
  if (Number(text) < 0) call.usage('Depth can not be negative.');
}

/** Builds the traversal options. Requesting only snapshots or only bookmarks of named datasets implies a depth of 1. */
export function readWalk(given: ParsedArgs, types: readonly NamedType[], hasNames: boolean): Walk {
  const depth = Number(given.value('d') ?? 0);
  const [only] = types;
  const wantsDependents = types.length === 1 && (only === 'snapshot' || only === 'bookmark');
  if (wantsDependents && hasNames && !given.has('r') && depth === 0) {
    return { types, isRecursive: true, depth: 1 };
  }
  const isRecursive = given.has('r') || given.has('d');
  return { types, isRecursive, ...(given.has('d') ? { depth } : {}) };
}
