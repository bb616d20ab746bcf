/**
 * Replays a folder of recordings of real programs in the simulator and compares the results. They are grouped by
 * family, which is the recorded software: quorum, ZFS, Ceph, HA or Proxmox VE's tools.
 */
import { existsSync } from 'node:fs';
import { replayCeph } from './ceph/replay.ts';
import { CLI_FAMILY } from './cli/report.ts';
import { replayTable } from './compare-zfs-tables.ts';
import { compareHa } from './ha/compare.ts';
import { loadRecordings } from './load.ts';
import { PVE_FAMILY } from './pve/figures.ts';
import { replayPve, whyUnreplayed } from './pve/replay.ts';
import type { Recording } from './recording.ts';
import { compareQuorum, replayQuorum } from './replay-quorum.ts';
import type { ScenarioResult } from './result.ts';
import { HA_RECORDINGS, UPSTREAM_FAMILY } from './upstream-suite.ts';
import { compareScenario, replayScenario } from './zfs/replay.ts';

/** The valid values of `--family`. */
export const FAMILIES: readonly string[] = [
  'quorum',
  'zfs',
  'ceph',
  'ha',
  PVE_FAMILY,
  UPSTREAM_FAMILY,
  CLI_FAMILY,
];

/**
 * The results by family, the families whose recordings are unavailable (`notPresent`), and the files that were not
 * recognised (`unknown`). `unreplayed` has the recordings whose starting state the simulator cannot reach.
 */
export interface Results {
  readonly families: Readonly<Record<string, readonly ScenarioResult[]>>;
  readonly notPresent: readonly { readonly family: string; readonly folder: string }[];
  readonly unknown: readonly { readonly file: string; readonly reason: string }[];
  readonly unreplayed: readonly { readonly name: string; readonly reason: string }[];
}

export interface Selection {
  /** Folder of recordings. */
  readonly folder: string;
  /** Replays only this family. Defaults to all. */
  readonly family?: string;
  /** Replays only the files whose path contains this text. */
  readonly only?: string;
  /** Include the upstream HA test suite, if it is available. */
  readonly withUpstream: boolean;
}

function familyOf(recording: Recording): string | undefined {
  if (recording.family === 'facts' || recording.family === 'unknown') return undefined;
  return recording.family === 'zfs-table' ? 'zfs' : recording.family;
}

function resultOf(recording: Recording): ScenarioResult | undefined {
  switch (recording.family) {
    case 'quorum':
      return compareQuorum(recording.recording, replayQuorum(recording.recording));
    case 'zfs':
      return compareScenario(recording.recording, replayScenario(recording.recording));
    case 'zfs-table':
      return replayTable(recording.recording);
    case 'ceph':
      return replayCeph(recording.recording);
    case 'ha':
      return compareHa(recording.recording);
    case 'pve':
    case 'facts':
    case 'unknown':
      return undefined;
  }
}

function isSelected({ family, only }: Selection, recordingFamily: string, file: string): boolean {
  return (family ?? recordingFamily) === recordingFamily && file.includes(only ?? '');
}

function replayUpstreamSuite({ family, withUpstream }: Selection): Pick<Results, 'families' | 'notPresent'> {
  if (!withUpstream || (family !== undefined && family !== UPSTREAM_FAMILY))
    return { families: {}, notPresent: [] };
  if (!existsSync(HA_RECORDINGS)) {
    return { families: {}, notPresent: [{ family: UPSTREAM_FAMILY, folder: HA_RECORDINGS }] };
  }
  const results = loadRecordings(HA_RECORDINGS).flatMap((recording) => resultOf(recording) ?? []);
  return { families: { [UPSTREAM_FAMILY]: results }, notPresent: [] };
}

/** These recordings are replayed together, because one may continue another. */
function replayPveTools(
  recordings: readonly Recording[],
  selection: Selection,
): Pick<Results, 'families' | 'unreplayed'> {
  const own = recordings.filter((one) => one.family === PVE_FAMILY);
  const all = own.map(({ recording }) => recording);
  const selected = own
    .filter(({ file }) => isSelected(selection, PVE_FAMILY, file))
    .map(({ recording }) => recording);
  const results = replayPve(all, selected);
  const unreplayed = selected.flatMap((recording) => {
    const reason = whyUnreplayed(recording, all);
    return reason ? { name: recording.name, reason } : [];
  });
  return { families: results.length > 0 ? { [PVE_FAMILY]: results } : {}, unreplayed };
}

/**
 * Replays the selected recordings.
 * @throws when the folder cannot be read
 */
export function replayAll(selection: Selection): Results {
  const recordings = loadRecordings(selection.folder);
  const families: Record<string, ScenarioResult[]> = {};
  for (const recording of recordings) {
    const family = familyOf(recording);
    if (family === undefined || !isSelected(selection, family, recording.file)) continue;
    const result = resultOf(recording);
    if (result === undefined) continue;
    const familyResults = families[family] ?? [];
    familyResults.push(result);
    families[family] = familyResults;
  }
  const upstreamResults = replayUpstreamSuite(selection);
  const pve = replayPveTools(recordings, selection);
  return {
    families: { ...families, ...pve.families, ...upstreamResults.families },
    unreplayed: pve.unreplayed,
    notPresent: upstreamResults.notPresent,
    unknown: recordings.flatMap((recording) =>
      recording.family === 'unknown' ? [{ file: recording.file, reason: recording.reason }] : [],
    ),
  };
}
