/** Reads the synopses of Proxmox VE's command-line tools, which are not part of this repository. */
import { readFileSync } from 'node:fs';
import * as z from 'zod/mini';

/** The file with the synopses; empty if it is not configured. */
export const PVE_CLI_SCHEMA = process.env.PVE_CLI_SCHEMA ?? '';

const words = z.optional(z.array(z.string()));

const parameter = z.object({
  name: z.string(),
  type: z.string(),
  required: z.optional(z.boolean()),
  default: z.optional(z.string()),
  min: z.optional(z.number()),
  max: z.optional(z.number()),
  enum: words,
  pattern: z.optional(z.string()),
  /** The keys of a property string. */
  keys: words,
  /** The option exists only if an argument has this value, such as `type=node-affinity`. */
  when: z.optional(z.string()),
  /** The versions that have the parameter. Absent if all have it. */
  in: words,
});

const command = z.object({
  args: z.array(parameter),
  options: z.array(parameter),
  alias_of: z.optional(z.string()),
  format_options: z.optional(z.boolean()),
  in: words,
});

const file = z.looseObject({ _meta: z.object({ versions_compared: z.array(z.string()) }) });

export type UpstreamParameter = z.infer<typeof parameter>;
export type UpstreamCommand = z.infer<typeof command>;

export interface UpstreamSchema {
  readonly versions: readonly string[];
  /** The commands by tool and name. */
  readonly tools: Readonly<Record<string, Readonly<Record<string, UpstreamCommand>>>>;
}

/**
 * Validates the content of the file. Keys that begin with `_` are not tools.
 * @throws when it is malformed
 */
export function parseSchema(content: unknown): UpstreamSchema {
  const parsed = z.parse(file, content);
  const tools = Object.entries(parsed)
    .filter(([name]) => !name.startsWith('_'))
    .map(([name, commands]) => [name, z.parse(z.record(z.string(), command), commands)]);
  return { versions: parsed._meta.versions_compared, tools: Object.fromEntries(tools) };
}

export function readSchema(path: string): UpstreamSchema {
  return parseSchema(JSON.parse(readFileSync(path, 'utf8')));
}
