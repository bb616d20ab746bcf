/** Compares what a guide's page says was tried on the real programs with what the recordings hold. */
import { type MdastNode, mdxToMdast } from 'satteri';
import { type Action, actionsOf, type Guide } from '#course/how-to/guide.ts';
import { isReadOnly } from '#course/how-to/read-only.ts';
import {
  attribute,
  childrenOf,
  componentOf,
  descendantsOf,
  isHeading,
  lineOf,
} from '#site/how-to/mdx-nodes.ts';
import { procedureOf, settingOf } from '#site/how-to/page-parts.ts';
import { prefixesOf } from '#site/how-to/read-page.ts';
import { commandPattern } from './command-pattern.ts';
import { commandsOf, followsOldGuides, type PveEntry, type PveRecording } from './read.ts';

/** A part of a page that was tried or says that it was not: `<Verdict>`, a collapsible `<If>`, `<Played>` or `<NotSimulated>`. */
export interface Claim {
  readonly line: number;
  /** Such as `verdict wait`, `fold STEP/CONDITION` or `played STEP`. */
  readonly name: string;
  /** Whether the page says that this was not tried. */
  readonly isUntried: boolean;
  /** What no recording holds. */
  readonly missing: readonly string[];
}

interface Evidence {
  readonly guide: Guide;
  /** The entries in which this guide was being followed. */
  readonly own: readonly PveEntry[];
  readonly all: readonly PveEntry[];
  readonly recordings: readonly PveRecording[];
}

/** A script's line such as `@ fault power-off PMX1`. Captures `fault power-off`. */
const FAULT_LINE = /^@ (fault [\w-]+)/gm;
/** A script's line such as `? PMX1# qm start 100`, whose command may fail. */
const MAY_FAIL_LINE = /^\?/m;

function missingFaults(script: string, { own }: Evidence): readonly string[] {
  return [...script.matchAll(FAULT_LINE)]
    .map(([, fault = '']) => fault)
    .filter((fault) => !own.some((one) => one.kind === 'action' && one.text.startsWith(fault)));
}

/**
 * A command must have been typed, with success unless its script allows a failure. If it changes something, it must
 * also have been typed or clicked in this very guide.
 */
function isRecorded(command: string, script: string, { guide, own, all }: Evidence): boolean {
  const ownCommands = own.flatMap(commandsOf).map((one) => one.command);
  const pattern = commandPattern(guide, command);
  // Recordings use no editor, so `nano FILE` is proved by a command that ends with the file, such as `sed -i … FILE`.
  if (command.startsWith('nano '))
    return ownCommands.some((one) => !isReadOnly(one) && pattern.test(`nano ${one.split(' ').at(-1)}`));
  // The exit status of a command that only reads, such as `grep`, is part of its answer.
  const mayFail = MAY_FAIL_LINE.test(script) || isReadOnly(command);
  // `killed` means that the shell ended before the command returned, which shows no failure.
  const hasFailed = (exit: number | string): boolean => exit !== 0 && exit !== 'killed';
  const isTyped = all.some(
    (one) => one.kind === 'command' && pattern.test(one.command) && (mayFail || !hasFailed(one.exit)),
  );
  return isTyped && (isReadOnly(command) || ownCommands.some((one) => pattern.test(one)));
}

function missingOfAction({ command, script }: Action, evidence: Evidence): readonly string[] {
  const faults = missingFaults(script, evidence);
  return !command || isRecorded(command.text, script, evidence) ? faults : [...faults, command.text];
}

const missingOfPlayed = (node: MdastNode, evidence: Evidence): readonly string[] =>
  actionsOf(evidence.guide, attribute(node, 'step'), prefixesOf(node)).flatMap((action) =>
    missingOfAction(action, evidence),
  );

function claimOf(node: MdastNode, step: string, evidence: Evidence): Claim | undefined {
  const common = { line: lineOf(node), isUntried: attribute(node, 'untried') !== '' };
  const followed = (name: string): Claim => {
    const isFound = evidence.own.some((one) => one.kind === 'followed' && `${one.what} ${one.name}` === name);
    return { ...common, name, missing: isFound ? [] : [`followed: ${name}`] };
  };
  switch (componentOf(node)) {
    case 'Verdict':
      return followed(`verdict ${attribute(node, 'id') || attribute(node, 'if') || step}`);
    case 'If':
      return attribute(node, 'summary') ? followed(`fold ${step}/${attribute(node, 'is')}`) : undefined;
    case 'Played':
      return {
        ...common,
        name: `played ${attribute(node, 'step')}`,
        missing: missingOfPlayed(node, evidence),
      };
    case 'NotSimulated': {
      const recording = attribute(node, 'recording');
      const played = descendantsOf(node).filter((one) => componentOf(one) === 'Played');
      const missing = evidence.recordings.some(({ name }) => name === recording)
        ? played.flatMap((one) => missingOfPlayed(one, evidence))
        : [`the recording '${recording}'`];
      return { ...common, name: `unsimulated ${step}`, isUntried: recording === '', missing };
    }
    default:
      return undefined;
  }
}

/** The claims of a page, without those inside an untried or unsimulated part. */
export function claimsOf(
  slug: string,
  guide: Guide,
  mdx: string,
  allRecordings: readonly PveRecording[],
): readonly Claim[] {
  const recordings = allRecordings.filter(({ name }) => !followsOldGuides(name));
  const all = recordings.flatMap(({ entries }) => entries);
  const evidence = { guide, recordings, all, own: all.filter((one) => one.guide === slug) };
  // The id of the latest step's heading. A guide's checks come before its first step.
  let step = 'checks';
  function visit(node: MdastNode): readonly Claim[] {
    if (isHeading(node, 3)) step = settingOf(node, 'id') ?? step;
    const claim = claimOf(node, step, evidence);
    const inner = childrenOf(node).flatMap(visit);
    if (!claim) return inner;
    return claim.isUntried || componentOf(node) === 'NotSimulated' ? [claim] : [claim, ...inner];
  }
  return procedureOf(mdxToMdast(mdx)).flatMap(visit);
}

/** Describes each claim that the recordings contradict. */
export function falseClaims(claims: readonly Claim[]): readonly string[] {
  return claims.flatMap(({ line, name, isUntried, missing }) => {
    if (isUntried)
      return missing.length > 0 ? [] : `Line ${line}, ${name}: it is recorded, so remove 'untried'.`;
    return missing.map((one) => `Line ${line}, ${name}: record \`${one}\`, or mark the part as 'untried'.`);
  });
}
