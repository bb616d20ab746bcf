/**
 * `npm run conformance -- [--recordings DIR] [--family NAME] [--only TEXT] [--by-command] [--json] [--show N]
 * [--accept]`
 * Replays recordings of real programs in the simulator and compares the results. `--family` selects a subject, such
 * as `zfs`, and `--only` the files whose path contains the text. `--by-command` counts the differing steps per
 * command. `--accept` updates the ratchet (the number of steps that must pass in each scenario) and, after a full
 * run, the figures of the page `/simulation/`.
 * The family `cli` is not a recording: it compares the Proxmox VE tools with the synopses in `PVE_CLI_SCHEMA`.
 * Exit status: 0 if all match; 1 for a difference, an unrecognised file or an empty selection; 2 for a usage error.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { compareReleases } from './cli/compare.ts';
import { CLI_FAMILY, cliReport, listedDifferences } from './cli/report.ts';
import { PVE_CLI_SCHEMA, readSchema } from './cli/schema.ts';
import { FAMILIES, type Results, replayAll, type Selection } from './families.ts';
import { knownDifferences, renderReasons } from './known-differences.ts';
import { pageData, readPageData, writePageData } from './page-data.ts';
import { PVE_FAMILY, renderPve } from './pve/figures.ts';
import { findRegressions, formatRatchet, parseRatchet, raiseRatchet } from './ratchet.ts';
import { isClean, type Report, renderReport } from './report.ts';
import { familyReport } from './result.ts';
import { renderByCommand, renderGroups } from './summary.ts';

const DEFAULT_FOLDER = 'tests/recordings';
const RATCHET = 'tests/conformance/ratchet.json';
const SHOW_BY_DEFAULT = 3;

function options() {
  return parseArgs({
    options: {
      recordings: { type: 'string' },
      family: { type: 'string' },
      only: { type: 'string' },
      'by-command': { type: 'boolean', default: false },
      json: { type: 'boolean', default: false },
      show: { type: 'string', default: String(SHOW_BY_DEFAULT) },
      accept: { type: 'boolean', default: false },
    },
  }).values;
}

function updateRatchet(results: ReturnType<typeof replayAll>): void {
  const before = existsSync(RATCHET) ? parseRatchet(readFileSync(RATCHET, 'utf8')) : {};
  const regressions = findRegressions(before, results.families);
  for (const { family, scenario, passedBefore, passedNow } of regressions) {
    console.error(
      `${family}/${scenario}: ${passedBefore} steps passed before, ${passedNow} now: kept in the list.`,
    );
  }
  writeFileSync(RATCHET, formatRatchet(raiseRatchet(before, results.families)));
}

function emptySelectionMessage(
  { folder, family, only }: Omit<Selection, 'withUpstream'>,
  results: Results,
): string {
  const filters = [...(family ? [`--family ${family}`] : []), ...(only ? [`--only ${only}`] : [])];
  const reasons = renderReport({ ...results, families: {} }, 0);
  return `${reasons}No recording in '${folder}' matches${filters.length > 0 ? ` ${filters.join(' ')}` : ' a known format'}.`;
}

/** Adds the comparison with upstream's synopses, or the note that they are absent. */
function withCli(results: Results, { family, withUpstream }: Selection): Results & Pick<Report, 'cli'> {
  if (!withUpstream || (family ?? CLI_FAMILY) !== CLI_FAMILY) return results;
  if (!existsSync(PVE_CLI_SCHEMA))
    return {
      ...results,
      notPresent: [...results.notPresent, { family: CLI_FAMILY, folder: PVE_CLI_SCHEMA }],
    };
  const listed = listedDifferences();
  return {
    ...results,
    cli: compareReleases(readSchema(PVE_CLI_SCHEMA)).map((one) => cliReport(one, listed)),
  };
}

function main(): number {
  const { recordings, family, only, json, show, accept: isAccepting, 'by-command': isByCommand } = options();
  const folder = recordings ?? DEFAULT_FOLDER;
  if (!existsSync(folder)) {
    console.error(`There is no folder '${folder}'.`);
    return 2;
  }
  if (family !== undefined && !FAMILIES.includes(family)) {
    console.error(`There is no family '${family}'. Families: ${FAMILIES.join(', ')}.`);
    return 2;
  }
  const selection = { folder, family, only, withUpstream: recordings === undefined && only === undefined };
  const results = withCli(replayAll(selection), selection);
  if (Object.values(results.families).flat().length === 0 && results.cli === undefined) {
    console.error(emptySelectionMessage({ folder, family, only }, results));
    return 1;
  }
  const families = Object.fromEntries(
    Object.entries(results.families).map(([name, scenarios]) => [name, familyReport(scenarios)]),
  );
  const report: Report = { ...results, families };
  if (isAccepting) updateRatchet(results);
  const isFullRun = recordings === undefined && family === undefined && only === undefined;
  if (isAccepting && isFullRun) writePageData(pageData(results.families, knownDifferences(), readPageData()));
  if (isByCommand) console.log(renderByCommand(results.families).trimEnd());
  console.log(
    json
      ? JSON.stringify(report)
      : `${renderReport(report, Number(show))}${renderPve(results.families[PVE_FAMILY], results.unreplayed)}${renderGroups(results.families)}${renderReasons(knownDifferences(), results.families)}`.trimEnd(),
  );
  return isClean(report) ? 0 : 1;
}

try {
  process.exitCode = main();
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 2;
}
