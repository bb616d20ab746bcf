/** `npm run exercise -- matrix`: plays guides on all their variants and records the outcomes. */
import { globSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { problemOf } from '#course/exercise/problem.ts';
import type { Guide } from '#course/how-to/guide.ts';
import { allInstructions, type Instruction } from '#course/how-to/outline.ts';
import type { Observer } from '#course/how-to/reader.ts';
import {
  EXAMPLE,
  type Outcome,
  runMistaken,
  runVariant,
  type VariantResult,
  variantsOf,
} from '#course/how-to/run-variant.ts';
import type { Variant } from '#course/how-to/schema.ts';
import { MAIN_FILE } from '#site/exercises/files.ts';
import { GUIDES_FOLDER, loadGuide, loadGuideCode, outcomesFile, runContext } from '#site/how-to/files.ts';
import { playCarried } from './carried-answers.ts';
import { dayAfter } from './day-after.ts';
import { claimChecker } from './guide-claims.ts';
import { lintGuide } from './lint-guide.ts';
import { playReentries } from './reentry.ts';

const context = { ...runContext(), codeByGuide: await loadGuideCode() };

export const guideIds = (): readonly string[] =>
  globSync(`*/${MAIN_FILE}`, { cwd: GUIDES_FOLDER }).map(dirname).sort();

function variantOf(guide: Guide, id: string): Variant {
  const variant = variantsOf(guide, context.matrix).find((one) => one.id === id);
  if (!variant) throw new RangeError(`The guide '${guide.lab.id}' has no variant '${id}'.`);
  return variant;
}

interface Warned {
  /** The harms of the day after that occurred and that the page warns of, as `EVENT:HARM`. */
  readonly warned?: readonly string[] | undefined;
}

/** Plays a variant with the right answers, and then its day after. */
export function playVariant(guide: Guide, id: string, observer: Observer = {}): VariantResult & Warned {
  const variant = variantOf(guide, id);
  const falseClaims: string[] = [];
  const claims = claimChecker(falseClaims, guide, variant);
  const warnings = new Set<string>();
  const onInstruction: Observer['onInstruction'] = (page, instruction, stage) => {
    if (instruction.kind === 'warning') for (const one of instruction.cases) warnings.add(one);
    claims.onInstruction?.(page, instruction, stage);
    observer.onInstruction?.(page, instruction, stage);
  };
  const warned = new Set<string>();
  const onFinished: Observer['onFinished'] = (stage) => {
    for (const { id: harm, text } of dayAfter(stage))
      if (warnings.has(harm)) warned.add(harm);
      else falseClaims.push(`The day after (${harm}): ${text}`);
  };
  try {
    const result = runVariant(guide, variant, {
      ...context,
      ...claims,
      onFinished,
      ...observer,
      onInstruction,
    });
    const problems = [...result.problems, ...falseClaims];
    return { ...result, warned: warned.size > 0 ? [...warned].sort() : undefined, problems };
  } catch (error) {
    return { problems: [`Setup: ${problemOf(error, []).message}`] };
  }
}

/** Plays a variant again with one wrong answer, written as `QUESTION=OPTION`. */
function playMistake(
  guide: Guide,
  id: string,
  mistake: string,
  { stoppedBy }: Outcome,
  observer: Observer = {},
): readonly string[] {
  const [question = '', option = ''] = mistake.split('=');
  const falseClaims: string[] = [];
  const observed = { ...context, ...claimChecker(falseClaims, guide), ...observer };
  const mistakes = { [question]: option };
  return [...runMistaken(guide, { ...variantOf(guide, id), mistakes }, observed, stoppedBy), ...falseClaims];
}

/**
 * Plays a variant once for each wrong answer to each question that the reader came to. An answer that changes no
 * branch would only repeat the run. The guest's type always counts, because it changes the commands.
 */
export function playMistakes(guide: Guide, id: string, result: VariantResult): readonly string[] {
  return (guide.questions ?? [])
    .filter((question) => result.answers?.[question.id])
    .flatMap(({ id: question, options }) =>
      options.filter((one) => one.id !== result.answers?.[question]).map((one) => `${question}=${one.id}`),
    )
    .filter((mistake) => mistake.startsWith('type=') || result.decisive?.has(mistake))
    .flatMap((mistake) =>
      playMistake(guide, id, mistake, result).map((problem) => `${id}/${mistake}: ${problem}`),
    );
}

/** Reports each command and check that no run reached, and each linked guide that no run went to. */
function gapsIn({ instructions }: Guide, reached: ReadonlySet<Instruction>): readonly string[] {
  const all = allInstructions(instructions);
  const followed = all.flatMap((one) => (one.kind === 'link' && reached.has(one) ? [one.guide] : []));
  return all.flatMap((one) => {
    if (one.kind === 'repeat') return [];
    if (one.kind !== 'link') return reached.has(one) ? [] : `Line ${one.line}: no variant gets here.`;
    return followed.includes(one.guide)
      ? []
      : `Line ${one.line}: no variant follows the link to '${one.guide}'.`;
  });
}

/** Reports each case that the page warns of and that no run has shown. */
function needlessWarnings({ instructions }: Guide, outcomes: readonly Warned[]): readonly string[] {
  const shown = outcomes.flatMap(({ warned = [] }) => warned);
  return allInstructions(instructions).flatMap((one) =>
    (one.kind === 'warning' ? one.cases : [])
      .filter((harm) => !shown.includes(harm))
      .map((harm) => `Line ${one.line}: no variant shows '${harm}' on the day after.`),
  );
}

type Outcomes = Record<string, Outcome & Warned>;

export function playMatrix(guide: Guide): { outcomes: Outcomes; problems: string[] } {
  const reached = new Set<Instruction>();
  const outcomes: Outcomes = {};
  const problems: string[] = [];
  const onInstruction: Observer['onInstruction'] = (_, one) => reached.add(one);
  for (const variant of variantsOf(guide, context.matrix)) {
    const { id } = variant;
    const result = playVariant(guide, id, { onInstruction });
    problems.push(...result.problems.map((problem) => `${id}: ${problem}`));
    if (result.problems.length > 0) continue;
    const { stoppedBy, costs, finding, warned } = result;
    outcomes[id] = { stoppedBy, costs, finding, warned };
    problems.push(...playMistakes(guide, id, result), ...playCarried(guide, variant, context, result));
    if (id === EXAMPLE || variant.isUsual)
      problems.push(...playReentries(guide, variant, context, { onInstruction }));
  }
  problems.push(...gapsIn(guide, reached), ...needlessWarnings(guide, Object.values(outcomes)));
  return { outcomes, problems };
}

function recordGuide(id: string): readonly string[] {
  const lint = lintGuide({ de: loadGuide(id, 'de'), en: loadGuide(id) });
  const { outcomes, problems } = playMatrix(loadGuide(id));
  for (const [variant, { stoppedBy, costs, finding }] of Object.entries(outcomes))
    console.log(
      `${id}/${variant}: ${stoppedBy ? `stopped by '${stoppedBy}'` : 'done'}${costs ? ` (${costs})` : ''}${finding ? `, but "Verify" finds '${finding}'` : ''}`,
    );
  writeFileSync(outcomesFile(id), `${JSON.stringify(outcomes, undefined, 2)}\n`);
  return [...lint, ...problems];
}

const printTranscript: Observer['onCommand'] = (_, { host, text }) => {
  console.log(`${host}# ${text}`);
  return (output) => process.stdout.write(output);
};

function printRun(guide: Guide, variant: string, mistake: string | undefined): readonly string[] {
  const observer = { onCommand: printTranscript };
  if (!mistake) return playVariant(guide, variant, observer).problems;
  if (mistake.startsWith('after:'))
    return playReentries(
      guide,
      variantOf(guide, variant),
      context,
      observer,
      mistake.replace('after', 'step'),
    );
  return playMistake(guide, variant, mistake, playVariant(guide, variant), observer);
}

/** Plays each `GUIDE` and records its outcomes, or prints the transcript of a `GUIDE/VARIANT[/QUESTION=OPTION|/after:STEP]`. */
export function runMatrixCommand(names: readonly string[]): void {
  const unknown = names.map((name) => name.split('/')[0] ?? '').find((id) => !guideIds().includes(id));
  if (unknown !== undefined) throw new Error(`There is no guide '${unknown}'.`);
  const startMs = performance.now();
  const problems = (names.length > 0 ? names : guideIds()).flatMap((name) => {
    const [id = '', variant, mistake] = name.split('/');
    const found = variant ? printRun(loadGuide(id), variant, mistake) : recordGuide(id);
    return found.map((problem) => `${name}: ${problem}`);
  });
  console.log(`Played in ${Math.round((performance.now() - startMs) / 1000)} s.`);
  if (problems.length > 0) throw new Error(problems.join('\n'));
}
