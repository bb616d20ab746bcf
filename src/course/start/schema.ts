/** Validates a Start from an author or from a link. */
import * as z from 'zod/mini';
import { RELEASE_NAMES } from '#simulator/scenarios/releases.ts';
import { clusterProblems, clusterSchema, hostNames, integer, list, name, text } from './cluster-schema.ts';
import type { Start } from './start.ts';

// These schemas are functions, so that a page builds them only when it opens a saved run.
const pool = () =>
  z.strictObject({
    name,
    vdevs: text(4000).check(z.regex(/^[\w ./:-]+$/, "expected vdevs such as 'mirror sda sdb'")),
    hosts: z.optional(hostNames()),
    storage: z.optional(name),
  });

const schedule = () => text(100).check(z.regex(/^[\w */:.,-]+$/, "expected a schedule such as '*/5'"));

const guest = () =>
  z.strictObject({
    id: integer(100, 999_999_999),
    type: z.enum(['vm', 'ct']),
    name,
    host: z.optional(name),
    memoryMib: integer(16, 2 ** 24),
    storage: name,
    diskGib: integer(1, 2 ** 20),
    replication: z.optional(z.strictObject({ schedule: schedule(), to: z.optional(hostNames()) })),
    ha: z.optional(z.boolean()),
  });

const line = () => text(10_000);

const setupEntry = () =>
  z.union([
    line(),
    z.strictObject({ line: line(), exit: z.union([integer(0, 255), z.literal('any')]) }),
    z.strictObject({ lab: name, revision: z.optional(integer(2, 1000)) }),
    z.strictObject({ demo: name }),
  ]);

export const startSchema = () =>
  z.strictObject({
    // The longest name is that of a ZFS sandbox with a hundred different disks.
    cluster: z.union([text(2500), clusterSchema]),
    release: z.optional(z.enum(RELEASE_NAMES)),
    seed: z.optional(z.int()),
    workload: z.optional(
      z.strictObject({ pools: z.optional(list(pool(), 256)), guests: z.optional(list(guest(), 200)) }),
    ),
    setup: z.optional(list(setupEntry(), 2000)),
    explainSetup: z.optional(z.boolean()),
    isExam: z.optional(z.boolean()),
    showSetup: z.optional(z.boolean()),
  });

const lazyStart = z.lazy(startSchema);

/** Returns a message for a validation issue, because Zod Mini ships without messages. */
function messageOf(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case 'invalid_type':
      return `expected ${issue.expected}`;
    case 'invalid_value':
      return `expected one of ${issue.values.join(', ')}`;
    case 'unrecognized_keys':
      return `unknown field '${issue.keys.join("', '")}'`;
    case 'too_big':
      return `the maximum is ${issue.maximum}`;
    case 'too_small':
      return `the minimum is ${issue.minimum}`;
    default:
      return issue.message;
  }
}

function describeIssue(issue: z.core.$ZodIssue, parent: readonly PropertyKey[] = []): string {
  const path = [...parent, ...issue.path];
  const alternatives = issue.code === 'invalid_union' ? issue.errors.flat() : [];
  const closest =
    alternatives.find((each) => each.path.length > 0 || each.code !== 'invalid_type') ?? alternatives[0];
  return closest ? describeIssue(closest, path) : `${path.join('.') || 'start'}: ${messageOf(issue)}`;
}

export type ParsedStart =
  { readonly ok: true; readonly start: Start } | { readonly ok: false; readonly reason: string };

/** Validates a Start without throwing. On failure, `reason` names the invalid field. */
export function parseStart(data: unknown): ParsedStart {
  const parsed = lazyStart.safeParse(data);
  if (!parsed.success) {
    const reasons = parsed.error.issues.slice(0, 3).map((issue) => describeIssue(issue));
    return { ok: false, reason: reasons.join('; ') };
  }
  const { cluster } = parsed.data;
  const [problem] = typeof cluster === 'string' ? [] : clusterProblems(cluster);
  return problem ? { ok: false, reason: `cluster: ${problem}` } : { ok: true, start: parsed.data };
}
