/** The figures of the comparison with upstream's synopses, and the differences that are listed with a reason. */
import { readFileSync } from 'node:fs';
import * as z from 'zod/mini';
import type { Comparison, Finding } from './compare.ts';

export const CLI_FAMILY = 'cli';

const FILE = 'tests/conformance/cli-differences.json';
const entries = z.array(z.object({ reason: z.string(), ids: z.array(z.string()) }));

export type ListedDifferences = z.infer<typeof entries>;

export function listedDifferences(): ListedDifferences {
  return z.parse(entries, JSON.parse(readFileSync(FILE, 'utf8')));
}

export interface CliReport {
  readonly release: string;
  readonly version: string;
  readonly commands: number;
  readonly commandsAgreeing: number;
  readonly parameters: number;
  /** A difference counts as one whether or not it is listed. */
  readonly parametersAgreeing: number;
  /** How many of the agreeing parameters answer "not simulated". */
  readonly parametersUnsimulated: number;
  readonly defaultsCompared: number;
  readonly differences: readonly { readonly id: string; readonly text: string; readonly reason?: string }[];
}

export function cliReport({ release, version, findings }: Comparison, listed: ListedDifferences): CliReport {
  const ofKind = (kind: Finding['kind']) => findings.filter((finding) => finding.kind === kind);
  const agreeing = (kind: Finding['kind']) =>
    ofKind(kind).filter(({ difference }) => difference === undefined);
  return {
    release,
    version,
    commands: ofKind('command').length,
    commandsAgreeing: agreeing('command').length,
    parameters: ofKind('parameter').length,
    parametersAgreeing: agreeing('parameter').length,
    parametersUnsimulated: agreeing('parameter').filter(({ isUnsimulated }) => isUnsimulated).length,
    defaultsCompared: findings.filter(({ isDefaultCompared }) => isDefaultCompared).length,
    differences: findings.flatMap(({ id, difference: text }) =>
      text === undefined ? [] : { id, text, reason: listed.find(({ ids }) => ids.includes(id))?.reason },
    ),
  };
}

/** Rounds down, so that the figure never claims too much. */
export function agreementText({ parameters, parametersAgreeing }: CliReport): string {
  return `${(Math.floor((parametersAgreeing / parameters) * 1000) / 10).toFixed(1)} %`;
}

/** Formats one release, with its first `maxDifferences` differences. Those without a reason come first. */
export function cliLines(report: CliReport, maxDifferences: number): string[] {
  const ratio = (part: number, all: number) =>
    `${part.toLocaleString('en-US')}/${all.toLocaleString('en-US')}`;
  const figures = [
    `${ratio(report.commandsAgreeing, report.commands)} commands`,
    `${ratio(report.parametersAgreeing, report.parameters)} parameters (${agreementText(report)})`,
    `${report.parametersUnsimulated} of them not simulated`,
    `${report.defaultsCompared} defaults compared`,
  ];
  const differences = report.differences
    .toSorted((a, b) => Number(a.reason !== undefined) - Number(b.reason !== undefined))
    .slice(0, maxDifferences)
    .map(({ id, text, reason = 'Not listed.' }) => `  ${id}: ${text}\n      ${reason}`);
  return [`${CLI_FAMILY} ${report.release} against ${report.version}: ${figures.join(', ')}`, ...differences];
}
