/**
 * Formats the report of `npm run conformance`, which compares the simulator with recordings of real programs. A
 * family is the set of recordings of one subject, such as ZFS.
 */
import type { FailedStep, FamilyReport } from './result.ts';

const numberFormat = new Intl.NumberFormat('en-US');

export interface Report {
  readonly families: Readonly<Record<string, FamilyReport>>;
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

/** Formats the report, with details of the first `maxFailures` failures of each family. */
export function renderReport(report: Report, maxFailures: number): string {
  const families = Object.entries(report.families).flatMap(([name, family]) => [
    familyLine(name, family),
    ...family.failures.slice(0, maxFailures).map(failureText),
  ]);
  const absent = report.notPresent.map(
    ({ family, folder }) =>
      `${family} not present (${folder ? `no folder ${folder}` : 'HA_RECORDINGS is not set'})`,
  );
  const unknown = report.unknown.map(({ file, reason }) => `not a recording: ${file}: ${reason}`);
  return [...families, ...absent, ...unknown].map((line) => `${line}\n`).join('');
}

/** Whether every replayed step matched and every file was recognised. */
export function isClean(report: Report): boolean {
  const allPassed = Object.values(report.families).every((family) => family.failures.length === 0);
  return allPassed && report.unknown.length === 0;
}
