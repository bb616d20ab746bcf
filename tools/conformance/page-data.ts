/**
 * Builds the data for the page `/simulation/`, which shows how closely the simulator matches recordings of real
 * programs.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import * as z from 'zod/mini';
import {
  type ConformanceData,
  conformanceSchema,
  type Difference,
  FAMILY_NAMES,
  type FamilyFigures,
} from '#site/conformance/schema.ts';
import { CEPH_TOLERANCES, CEPH_VERSION } from './ceph/facts.ts';
import type { Results } from './families.ts';
import type { KnownDifferences } from './known-differences.ts';
import { PVE_FAMILY, PVE_MANAGER_VERSION, pveFigures } from './pve/figures.ts';
import { TOLERANCE_S } from './pve/replay.ts';
import { type FailedStep, familyReport } from './result.ts';
import { HA_MANAGER_VERSION, UPSTREAM_FAMILY } from './upstream-suite.ts';
import { FRAGMENTATION_POINTS, METADATA_TOLERANCE_BYTES, RESILVERED_TOLERANCE } from './zfs/kinds.ts';

const FILE = 'content/conformance.json';

type FamilyName = FamilyFigures['name'];

const readJson = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));

function recordedVersion(family: FamilyName): string {
  if (family === 'zfs') {
    const meta = z.object({ zfs_tag: z.string() }).parse(readJson('tests/recordings/zfs/meta.json'));
    return meta.zfs_tag.replace('zfs-', '');
  }
  if (family === 'quorum') {
    const recording = z.object({ versions: z.object({ corosync: z.string() }) });
    const { versions } = recording.parse(readJson('tests/recordings/quorum/n2-cut.json'));
    return versions.corosync.replace(/-.*/, '');
  }
  if (family === PVE_FAMILY) return PVE_MANAGER_VERSION;
  return family === 'ceph' ? CEPH_VERSION : HA_MANAGER_VERSION;
}

function exampleOf(failure: FailedStep | undefined): Pick<Difference, 'example'> {
  if (failure?.difference === undefined) return {};
  const lines = failure.difference
    .split('\n')
    .filter((line) => !line.startsWith('!|'))
    .map((line) => line.replace(/^([-+ ])\|/, '$1 '));
  return { example: { command: failure.command, lines } };
}

const lengthOf = ({ difference }: FailedStep): number => difference?.length ?? Number.MAX_SAFE_INTEGER;

function differencesOf(
  family: FamilyName,
  failures: readonly FailedStep[],
  known: KnownDifferences,
): Difference[] {
  return (known[family] ?? []).flatMap(({ id, kind, steps }) => {
    const matchingFailures = failures.filter(({ scenario, step }) => steps[scenario]?.includes(step));
    if (matchingFailures.length === 0) return [];
    // Some of these outputs are long, so the shortest difference is the example.
    if (family === PVE_FAMILY) matchingFailures.sort((a, b) => lengthOf(a) - lengthOf(b));
    return {
      id,
      family,
      kind,
      steps: matchingFailures.length,
      ...(kind === 'result' ? exampleOf(matchingFailures[0]) : {}),
    };
  });
}

/**
 * Builds the page's figures and list of differences. If the run lacks the upstream HA cases, which are not in this
 * repository, their figures are copied from `previous`.
 */
export function pageData(
  results: Results['families'],
  known: KnownDifferences,
  previous: ConformanceData,
): ConformanceData {
  const families: FamilyFigures[] = [];
  const differences: Difference[] = [];
  for (const name of FAMILY_NAMES) {
    if (name === UPSTREAM_FAMILY && results[name] === undefined) {
      families.push(...previous.families.filter((family) => family.name === name));
      differences.push(...previous.differences.filter(({ family }) => family === name));
      continue;
    }
    const { failures, ...counts } = familyReport(results[name] ?? []);
    families.push({ name, version: recordedVersion(name), ...counts });
    differences.push(...differencesOf(name, failures, known));
  }
  const tolerances = {
    mib: METADATA_TOLERANCE_BYTES / 2 ** 20,
    percent: RESILVERED_TOLERANCE * 100,
    points: FRAGMENTATION_POINTS,
    ...CEPH_TOLERANCES,
    pveSeconds: TOLERANCE_S,
  };
  return { families, pve: pveFigures(results[PVE_FAMILY] ?? []), tolerances, differences };
}

export function readPageData(): ConformanceData {
  return conformanceSchema.parse(readJson(FILE));
}

export function writePageData(data: ConformanceData): void {
  writeFileSync(FILE, `${JSON.stringify(data, null, 2)}\n`);
}
