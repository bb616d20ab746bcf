/** Adapts subcommand declarations to older OpenZFS versions. */
import { isAtLeast } from '#simulator/zfs/features.ts';
import type { OpenZfsVersion } from '#simulator/zfs/types.ts';
import type { Subcommand } from './declaration.ts';

/** `[-j]` or `[-j [--json-int]]` in a usage text. */
const JSON_SYNOPSIS = / ?\[-j(?:\|--json)?(?: \[--json[^\]]*\])*\]/;

/** Removes the JSON options, which OpenZFS gained in 2.3, from a subcommand's options and usage text. */
function withoutJson(subcommand: Subcommand): Subcommand {
  const { synopsis, options } = subcommand;
  if (!synopsis.some((line) => JSON_SYNOPSIS.test(line))) return subcommand;
  const { long = [], ...rest } = options;
  const kept = long.filter(({ name }) => !name.startsWith('json'));
  return {
    ...subcommand,
    synopsis: synopsis.map((line) => line.replace(JSON_SYNOPSIS, '')).filter((line) => line.trim() !== '...'),
    options: { ...rest, short: options.short.replace('j', ''), ...(kept.length > 0 ? { long: kept } : {}) },
  };
}

export function adaptToVersion(subcommand: Subcommand, version: OpenZfsVersion): Subcommand {
  const older = subcommand.before?.find((shape) => !isAtLeast(version, shape.version));
  const shaped = { ...subcommand, ...older };
  return isAtLeast(version, '2.3') ? shaped : withoutJson(shaped);
}
