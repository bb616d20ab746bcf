/**
 * Parses and formats `manager_status` and `lrm_status`. Each of these JSON files is written by one daemon and read by
 * all in every round.
 */
import * as z from 'zod/mini';
import type { LrmResult, LrmStatus, ManagerStatus, Sid } from '../types.ts';

const nodeState = () => z.enum(['online', 'maintenance', 'unknown', 'fence', 'gone']);
const serviceState = () =>
  z.enum([
    'request_start',
    'request_start_balance',
    'started',
    'request_stop',
    'stopped',
    'migrate',
    'relocate',
    'fence',
    'recovery',
    'freeze',
    'error',
  ]);
const moveKind = () => z.enum(['migrate', 'relocate']);

/** The shape of `manager_status`. */
export const managerStatus = z.lazy(() =>
  z.object({
    master_node: z.optional(z.string()),
    node_status: z.record(z.string(), nodeState()),
    service_status: z.record(
      z.string(),
      z.object({
        state: serviceState(),
        node: z.string(),
        uid: z.string(),
        target: z.optional(z.string()),
        timeout: z.optional(z.number()),
        cmd: z.optional(
          z.union([
            z.object({ kind: moveKind(), target: z.string() }),
            z.object({ kind: z.literal('stop'), timeout: z.number() }),
          ]),
        ),
        running: z.optional(z.literal(1)),
        failed_nodes: z.optional(z.array(z.string())),
        maintenance_node: z.optional(z.string()),
      }),
    ),
    node_request: z.optional(z.record(z.string(), z.object({ maintenance: z.optional(z.literal(1)) }))),
    disarm: z.optional(
      z.object({ mode: z.enum(['freeze', 'ignore']), state: z.enum(['disarming', 'disarmed']) }),
    ),
    imbalance: z.optional(z.number()),
    timestamp: z.optional(z.number()),
  }),
);

/** The shape of `lrm_status`. Results are keyed by the uid of their command. */
const lrmStatus = z.lazy(() =>
  z.object({
    state: z.enum(['wait_for_agent_lock', 'active', 'maintenance', 'lost_agent_lock']),
    mode: z.enum(['active', 'restart', 'shutdown', 'maintenance', 'disarm']),
    results: z.record(
      z.string(),
      z.object({ sid: z.string(), state: serviceState(), exit_code: z.number() }),
    ),
    timestamp: z.number(),
  }),
);

export type LrmStatusFile = z.infer<typeof lrmStatus>;

function readJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The result of parsing a status file. `status` is absent if the file is corrupt. */
export interface ParsedStatus<T> {
  readonly status?: T;
}

function isManagerStatus(data: unknown): data is ManagerStatus {
  return managerStatus.safeParse(data).success;
}

/** Parses `manager_status`, keeping the order of its keys. */
export function parseManagerStatus(text: string): ParsedStatus<ManagerStatus> {
  const data = readJson(text);
  return isManagerStatus(data) ? { status: data } : {};
}

/** Parses `lrm_status` into its file structure; undefined if it is corrupt. */
export function readLrmFile(text: string): LrmStatusFile | undefined {
  return lrmStatus.safeParse(readJson(text)).data;
}

/** Parses `lrm_status` and keys its results by service. */
export function parseLrmStatus(text: string): ParsedStatus<LrmStatus> {
  const file = readLrmFile(text);
  if (file === undefined) return {};
  const results: Record<Sid, LrmResult> = {};
  for (const [uid, { sid, ...result }] of Object.entries(file.results)) results[sid] = { uid, ...result };
  return { status: { ...file, results } };
}

/**
 * Formats `lrm_status` as JSON. It concatenates strings for speed: JavaScript engines flatten them only when they are
 * read, and most statuses are overwritten before that.
 */
export function formatLrmStatus({ state, mode, results, timestamp }: LrmStatus): string {
  let list = '';
  for (const sid in results) {
    const result = results[sid];
    if (result === undefined) continue;
    const { uid, state, exit_code } = result;
    const order = `${JSON.stringify(uid)}:{"sid":${JSON.stringify(sid)},"state":"${state}"`;
    list += `${list === '' ? '' : ','}${order},"exit_code":${exit_code}}`;
  }
  return `{"state":"${state}","mode":"${mode}","results":{${list}},"timestamp":${timestamp}}`;
}
