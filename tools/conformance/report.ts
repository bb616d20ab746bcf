/**
 * Formats the report of `npm run conformance`, which compares the simulator with recordings of real programs. A
 * family is the set of recordings of one subject, such as ZFS.
 */
import { CLI_FAMILY, type CliReport, cliLines } from './cli/report.ts';
import type { FailedStep, FamilyReport } from './result.ts';

const numberFormat = new Intl.NumberFormat('en-US');

export interface Report {
  readonly families: Readonly<Record<string, FamilyReport>>;
  /** The comparison with upstream's synopses, by release. Absent if it was not selected or has no data. */
  readonly cli?: readonly CliReport[];
  /** Families whose recordings are unavailable. They are listed, but not counted. */
  readonly notPresent: readonly { readonly family: string; readonly folder: string }[];
  readonly unknown: readonly { readonly file: string; readonly reason: string }[];
}

function ratio(passed: number, all: number): string {
  return `${numberFormat.format(passed)}/${numberFormat.format(all)}`;
}

function familyLine(name: string, report: FamilyReport): string {
  const scenarios = `${ratio(report.scenariosPassed, report.scenarios)} scenarios`;
  return `${name} ${scenarios}, ${ratio(report.stepsPassed, report.steps)} steps`;
}

function indent(text: string): string {
  return text.replace(/^/gm, '      ');
}

function failureText({ scenario, step, command, expected, actual, difference }: FailedStep): string {
  const head = `  ${scenario}, step ${step}: ${command.split('\n')[0]}\n`;
  if (difference !== undefined) return `${head}${indent(difference)}\n`;
  return `${head}    expected\n${indent(expected)}\n    actual\n${indent(actual)}\n`;
}

function absenceLine({ family, folder }: Report['notPresent'][number]): string {
  const [kind, variable] = family === CLI_FAMILY ? ['file', 'PVE_CLI_SCHEMA'] : ['folder', 'HA_RECORDINGS'];
  return `${family} not present (${folder ? `no ${kind} ${folder}` : `${variable} is not set`})`;
}

/** Formats the report, with details of the first `maxFailures` failures of each family. */
export function renderReport(report: Report, maxFailures: number): string {
  const families = Object.entries(report.families).flatMap(([name, family]) => [
    familyLine(name, family),
    ...family.failures.slice(0, maxFailures).map(failureText),
  ]);
  const cli = report.cli?.flatMap((release) => cliLines(release, maxFailures)) ?? [];
  const absent = report.notPresent.map(absenceLine);
  const unknown = report.unknown.map(({ file, reason }) => `not a recording: ${file}: ${reason}`);
  return [...families, ...cli, ...absent, ...unknown].map((line) => `${line}\n`).join('');
}

/** Whether every replayed step and parameter matched, and every file was recognised. */
export function isClean(report: Report): boolean {
  const allPassed = Object.values(report.families).every((family) => family.failures.length === 0);
  const allAgree = report.cli?.every(({ differences }) => differences.length === 0) ?? true;
  return allPassed && allAgree && report.unknown.length === 0;
}
