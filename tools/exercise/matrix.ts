/** `npm run exercise -- matrix`: plays guides on all their variants and records the outcomes. */
import { globSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { problemOf } from '../../src/course/exercise/problem.ts';
import { allInstructions, type Guide, type Instruction } from '../../src/course/how-to/guide.ts';
import type { Observer } from '../../src/course/how-to/reader.ts';
import {
  type Outcome,
  runVariant,
  type VariantResult,
  variantsOf,
} from '../../src/course/how-to/run-variant.ts';
import { MAIN_FILE } from '../../src/site/exercises/files.ts';
import {
  GUIDES_FOLDER,
  loadGuide,
  loadGuideCode,
  outcomesFile,
  runContext,
} from '../../src/site/how-to/files.ts';
import { lintGuide } from './lint-guide.ts';

const codeByGuide = await loadGuideCode();

export const guideIds = (): readonly string[] =>
  globSync(`*/${MAIN_FILE}`, { cwd: GUIDES_FOLDER }).map(dirname).sort();

export function playVariant(guide: Guide, id: string, observer: Observer = {}): VariantResult {
  const context = { ...runContext(), codeByGuide, ...observer };
  const variant = variantsOf(guide, context.matrix).find((one) => one.id === id);
  if (!variant) throw new RangeError(`The guide '${guide.lab.id}' has no variant '${id}'.`);
  try {
    return runVariant(guide, variant, context);
  } catch (error) {
    return { problems: [`Setup: ${problemOf(error, []).message}`] };
  }
}

/** Reports each command and check that no run reached, and each linked guide that no run went to. */
function gapsIn({ instructions }: Guide, reached: ReadonlySet<Instruction>): readonly string[] {
  const all = allInstructions(instructions);
  const followed = all.flatMap((one) => (one.kind === 'link' && reached.has(one) ? [one.guide] : []));
  return all.flatMap((one) => {
    if (one.kind !== 'link') return reached.has(one) ? [] : `Line ${one.line}: no variant gets here.`;
    return followed.includes(one.guide)
      ? []
      : `Line ${one.line}: no variant follows the link to '${one.guide}'.`;
  });
}

export function playMatrix(guide: Guide): { outcomes: Record<string, Outcome>; problems: string[] } {
  const reached = new Set<Instruction>();
  const outcomes: Record<string, Outcome> = {};
  const problems: string[] = [];
  for (const { id } of variantsOf(guide, runContext().matrix)) {
    const { problems: own, ...outcome } = playVariant(guide, id, {
      onInstruction: (_, one) => reached.add(one),
    });
    if (own.length === 0) outcomes[id] = outcome;
    problems.push(...own.map((problem) => `${id}: ${problem}`));
  }
  return { outcomes, problems: [...problems, ...gapsIn(guide, reached)] };
}

function recordGuide(id: string): readonly string[] {
  const lint = lintGuide({ de: loadGuide(id, 'de'), en: loadGuide(id) });
  const { outcomes, problems } = playMatrix(loadGuide(id));
  for (const [variant, { stoppedBy, costs }] of Object.entries(outcomes))
    console.log(
      `${id}/${variant}: ${stoppedBy ? `stopped by '${stoppedBy}'` : 'done'}${costs ? ` (${costs})` : ''}`,
    );
  writeFileSync(outcomesFile(id), `${JSON.stringify(outcomes, undefined, 2)}\n`);
  return [...lint, ...problems];
}

const printTranscript: Observer['onCommand'] = (_, { host, text }) => {
  console.log(`${host}# ${text}`);
  return (output) => process.stdout.write(output);
};

/** Plays each `GUIDE` and records its outcomes, or prints the transcript of a `GUIDE/VARIANT`. */
export function runMatrixCommand(names: readonly string[]): void {
  const startMs = performance.now();
  const problems = (names.length > 0 ? names : guideIds()).flatMap((name) => {
    const [id = '', variant] = name.split('/');
    if (!guideIds().includes(id)) return `There is no guide '${id}'.`;
    const found = variant
      ? playVariant(loadGuide(id), variant, { onCommand: printTranscript }).problems
      : recordGuide(id);
    return found.map((problem) => `${name}: ${problem}`);
  });
  console.log(`Played in ${Math.round((performance.now() - startMs) / 1000)} s.`);
  if (problems.length > 0) throw new Error(problems.join('\n'));
}
