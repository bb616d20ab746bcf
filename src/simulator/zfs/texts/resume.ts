/** Messages of `zfs send -t`: token contents and errors. */
import type { TokenProblem } from '../stream/read-token.ts';
import type { ResumeRefusal } from '../stream/resume.ts';
import { type ResumeToken, tokenValues } from '../stream/token.ts';

export function tokenLines(token: ResumeToken): readonly string[] {
  const shown = (value: bigint | string | true) =>
    typeof value === 'bigint' ? ` = 0x${value.toString(16)}` : value === true ? '' : ` = ${value}`;
  return [
    'resume token contents:',
    'nvlist version: 0',
    ...tokenValues(token).map(([name, value]) => `\t${name}${shown(value)}`),
  ];
}

const PROBLEMS: Readonly<Record<TokenProblem, string>> = {
  format: 'invalid format',
  version: 'invalid version',
  checksum: 'incorrect checksum',
  content: 'decompression failed',
};

export function tokenProblemText(problem: TokenProblem): string {
  return `resume token is corrupt (${PROBLEMS[problem]})`;
}

export function resumeRefusalText(refusal: ResumeRefusal): string {
  switch (refusal.rule) {
    case 'resume.other-snapshot':
      return `'${refusal.name}' is no longer the same snapshot used in the initial send`;
    case 'resume.snapshot-gone':
      return `'${refusal.name}' used in the initial send no longer exists`;
    case 'resume.source-gone':
      return `incremental source 0x${BigInt(refusal.guid).toString(16)} no longer exists`;
  }
}
