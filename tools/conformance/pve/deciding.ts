/**
 * The deciding lines: what a guide's checks tell the reader to look for. A sign is a pattern on which the guide
 * branches, and a mark highlights the part of an example that answers a check.
 */

import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { mdxToMdast } from 'satteri';
import { readYaml } from '#course/exercise/read.ts';
import { PLACEHOLDER } from '#course/how-to/fill-command.ts';
import { actionsOf, beginsWith } from '#course/how-to/guide.ts';
import { allInstructions, probesOf, withVerify } from '#course/how-to/outline.ts';
import { type GuideValues, pageSchema } from '#course/how-to/schema.ts';
import { fillText, valuesOf } from '#course/how-to/template.ts';
import { MAIN_FILE } from '#site/exercises/files.ts';
import { GUIDES_FOLDER, type LoadedGuide, loadGuide, pageFile, templatesOf } from '#site/how-to/files.ts';
import { attribute, componentOf, descendantsOf, lineOf } from '#site/how-to/mdx-nodes.ts';
import { withVerifyText } from '#site/how-to/verify.ts';
import type { DecidingResult } from '../result.ts';
import { commandPattern } from './command-pattern.ts';
import { maskVarying } from './normalise.ts';
import { type CommandEntry, type PveRecording, VERIFY } from './read.ts';
import { SIZE } from './storage-masks.ts';

const NODES = ['PMX1', 'PMX2', 'PMX3'];
const verifySigns =
  pageSchema.parse(readYaml(readFileSync(join(GUIDES_FOLDER, 'verify.yaml'), 'utf8')).data).signs ?? {};
const GUESTS = ['100', '101', '102', '150'];
const DISKS = ['vm-100-disk-0', 'vm-100-disk-1', 'vm-150-disk-0', 'vm-900-disk-1'];
/** Further values that placeholders had on the real nodes. */
const RECORDED_NAMES: Readonly<Record<string, readonly string[]>> = {
  store: ['local'],
  disk: DISKS,
  rescued: DISKS,
  reserved: ['tank/spare'],
  snapshot: ['before-update'],
  held: ['tank/vm-102-disk-1'],
};

export interface Decider {
  /** `GUIDE sign NAME`, or `GUIDE mark PATTERN`. */
  readonly id: string;
  /** The guide's slug, or `verify`. */
  readonly guide: string;
  readonly kind: 'sign' | 'mark';
  /** Match the commands whose output it applies to, with any names filled in. */
  readonly commands: readonly RegExp[];
  /** The pattern, once for each combination of the names that a reader may have entered. */
  readonly patterns: readonly RegExp[];
}

/** The values that a placeholder has in the guide's variants, and every node or guest if it names one. */
function candidatesOf(guide: LoadedGuide, name: string): readonly string[] {
  const sets: readonly (GuideValues | undefined)[] = [
    {},
    ...(guide.variants ?? []).map(({ values }) => values),
  ];
  const values = sets.flatMap((own) => valuesOf(guide, own)[name] ?? []).map(String);
  if (name === 'target' || values.some((value) => NODES.includes(value))) return NODES;
  if (name === 'guest' || values.some((value) => GUESTS.includes(value))) return GUESTS;
  return [...new Set([...values, ...(RECORDED_NAMES[name] ?? [])])];
}

function patternsOf(guide: LoadedGuide, source: string): readonly RegExp[] {
  const names = new Set([...source.matchAll(PLACEHOLDER)].map(([, name = '']) => name));
  let filled = [source];
  for (const name of names)
    filled = filled.flatMap((one) =>
      candidatesOf(guide, name).map((value) => fillText(one, { [name]: value })),
    );
  return filled.map((one) => new RegExp(one, 'gm'));
}

function decidersOf(slug: string): readonly Decider[] {
  const guide = loadGuide(slug);
  const verify = allInstructions(guide.shown).flatMap((one) =>
    one.kind === 'verify' ? withVerify(one.probes) : [],
  );
  const decider = (
    owner: string,
    kind: Decider['kind'],
    name: string,
    source: string,
    templates: readonly string[],
  ) => ({
    id: `${owner} ${kind} ${name}`,
    guide: owner,
    kind,
    commands: [...new Set(templates)].map((template) => commandPattern(guide, template)),
    patterns: patternsOf(guide, source),
  });
  const templates = templatesOf(guide);
  const signs = Object.entries(guide.guide.signs ?? {}).map(([name, sign]) => {
    const own = templates.filter((template) => beginsWith(guide, template, sign.in));
    return decider(name in verifySigns && verify.length > 0 ? VERIFY : slug, 'sign', name, sign.shows, own);
  });
  const root = mdxToMdast(withVerifyText(readFileSync(pageFile(slug, 'en'), 'utf8'), 'en'));
  const played = descendantsOf(root).filter((node) => componentOf(node) === 'Played');
  const marks = probesOf({ instructions: guide.shown })
    .flatMap(({ body }) => withVerify(body))
    .flatMap((one) => {
      const node = played.find((each) => lineOf(each) === one.line);
      const mark = node && attribute(node, 'mark');
      if (one.kind !== 'play' || !mark) return [];
      const own = actionsOf(guide, one.step, one.prefixes).flatMap(({ command }) => command?.text ?? []);
      return decider(verify.includes(one) ? VERIFY : slug, 'mark', `${one.step} ${mark}`, mark, own);
    });
  return [...signs, ...marks];
}

let all: readonly Decider[] | undefined;

/** The signs and marks of all guides and of the shared final check. */
function allDeciders(): readonly Decider[] {
  all ??= [
    ...new Map(
      globSync(`*/${MAIN_FILE}`, { cwd: GUIDES_FOLDER })
        .map(dirname)
        .sort()
        .flatMap(decidersOf)
        .map((one) => [one.id, one]),
    ).values(),
  ];
  return all;
}

const appliesTo = ({ commands }: Decider, command: string): boolean =>
  commands.some((one) => one.test(command));

/** What the reader finds with each pattern: whether a sign shows and what it captures, or the marked pieces. */
function findings({ kind, patterns }: Decider, output: readonly string[]): readonly (readonly string[])[] {
  const texts =
    kind === 'sign' ? [`${output.join('\n')}\n`] : output.map((line) => line.trim().replace(/\s+/g, ' '));
  return patterns.map((pattern) => {
    const found = texts.flatMap((text) => [...text.matchAll(pattern)]);
    const pieces = found.map(([whole, group]) => maskVarying(kind === 'mark' ? whole : (group ?? 'shows')));
    return [...new Set(pieces.map((piece) => piece.replace(SIZE, '<size>')))].sort();
  });
}

/** Applies the signs and marks of the guide being followed to the real and the simulated output of a command. */
export function compareDeciding(
  { guide, command }: CommandEntry,
  recorded: readonly string[],
  simulated: readonly string[],
): readonly DecidingResult[] {
  if (guide === undefined) return [];
  return allDeciders()
    .filter((one) => one.guide === guide && appliesTo(one, command))
    .map((one) => ({
      id: one.id,
      isEqual: JSON.stringify(findings(one, recorded)) === JSON.stringify(findings(one, simulated)),
    }));
}

/** The signs and marks that have matched no real output of their command, in whichever guide it was typed. */
export function unseenDeciders(recordings: readonly PveRecording[]): readonly Decider[] {
  const commands = recordings.flatMap(({ entries }) => entries).filter((entry) => entry.kind === 'command');
  return allDeciders().filter(
    (one) =>
      !commands.some(
        ({ command, output }) => appliesTo(one, command) && findings(one, output).flat().length > 0,
      ),
  );
}
