/**
 * Encodes a ZFS sandbox ("bench" in links) in a scenario name. A sandbox is a lab whose first node has disks chosen
 * by the user. For example, `pair-qdevice+2.4~6*4000787030016~1*0` is the lab `pair-qdevice` with OpenZFS 2.4, six
 * disks and an empty seventh slot.
 */
import { OPENZFS_VERSIONS } from '../zfs/features.ts';
import type { OpenZfsVersion } from '../zfs/types.ts';
import { readRuns, writeRuns } from './run-length.ts';

export interface ZfsSandbox {
  readonly version: OpenZfsVersion;
  /** The size in bytes of the disk in each slot (sda, sdb, …); 0 for an empty slot. */
  readonly disks: readonly number[];
}

export type ZfsSandboxProblem = 'version' | 'disks';

export type ZfsSandboxResult =
  | { readonly ok: true; readonly bench: ZfsSandbox }
  | { readonly ok: false; readonly problem: ZfsSandboxProblem };

/**
 * The number of slots and the range of disk sizes in bytes, from zpool's minimum (`SPA_MINDEVSIZE`) to far beyond any
 * real disk.
 */
export const zfsSandboxLimits = { disks: 100, minimum: 64 * 1024 * 1024, maximum: 1e15 } as const;

const SEPARATOR = '+';

/** Encodes a sandbox as text. */
export function writeZfsSandbox({ version, disks }: ZfsSandbox): string {
  return disks.length === 0 ? version : `${version}~${writeRuns(disks, String)}`;
}

/** Parses the output of `writeZfsSandbox`. */
export function readZfsSandbox(text: string): ZfsSandboxResult {
  const [, word, runs] = /^([^~]*)(?:~(.+))?$/.exec(text) ?? [];
  const version = OPENZFS_VERSIONS.find((known) => known === word);
  if (!version) return { ok: false, problem: 'version' };
  const disks = readRuns(runs ?? '', bytesOf, zfsSandboxLimits.disks);
  return disks ? { ok: true, bench: { version, disks } } : { ok: false, problem: 'disks' };
}

function bytesOf(word: string): number | undefined {
  const bytes = /^\d{1,16}$/.test(word) ? Number(word) : Number.NaN;
  const { minimum, maximum } = zfsSandboxLimits;
  return bytes === 0 || (bytes >= minimum && bytes <= maximum) ? bytes : undefined;
}

/** The scenario name for a lab with this sandbox. */
export function zfsSandboxName(lab: string, bench: ZfsSandbox): string {
  return `${lab}${SEPARATOR}${writeZfsSandbox(bench)}`;
}

/** Splits a scenario name into its lab and its encoded sandbox, if it has one. */
export function splitSandboxName(scenario: string): {
  readonly lab: string;
  readonly bench: string | undefined;
} {
  const at = scenario.indexOf(SEPARATOR);
  if (at < 0) return { lab: scenario, bench: undefined };
  return { lab: scenario.slice(0, at), bench: scenario.slice(at + SEPARATOR.length) };
}
