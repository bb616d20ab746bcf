/** Plays a guide's example, so that the page shows what its commands really print. */
import { asyncBuildResult } from '#course/base/build-results.ts';
import { patternOf } from '#course/exercise/bind.ts';
import { problemOf } from '#course/exercise/problem.ts';
import { actionsOf, type Guide } from '#course/how-to/guide.ts';
import { type Observer, Reader } from '#course/how-to/reader.ts';
import { beginJourney, EXAMPLE } from '#course/how-to/run-variant.ts';
import type { Variant } from '#course/how-to/schema.ts';
import { fillText, valuesOf } from '#course/how-to/template.ts';
import type { Lang } from '#i18n/language.ts';
import { type ClickLine, clickLines } from '../sessions/click-lines.ts';
import { excerpt } from './excerpt.ts';
import { loadGuide, loadGuideCode, runContext } from './files.ts';

export interface PlayedCommand {
  readonly key: string;
  readonly host: string;
  readonly text: string;
  /** The host and the command with their placeholders. */
  readonly template: { readonly host: string; readonly text: string };
  /** The output, shortened to the lines that the step is about. Empty if the example does not need the command. */
  readonly output: string;
  readonly wholeOutput: string;
  readonly path: readonly ClickLine[];
}

/** What each command showed when it was first played, by the key of its action. */
type PlayedGuide = Map<string, Pick<PlayedCommand, 'output' | 'wholeOutput' | 'path'>>;

const HEALTHY: Variant = { id: 'pair-qdevice', setup: '' };

async function playExample(id: string, lang: Lang): Promise<PlayedGuide> {
  const guide = loadGuide(id, lang);
  const played: PlayedGuide = new Map();
  const onCommand: Observer['onCommand'] = ({ key, step }, command, stage) => {
    const fill = (text: string): string => fillText(text, stage.values);
    const canClick = !step.inShell?.map(fill).includes(command.text);
    const path = canClick ? clickLines(command, stage.simulation.world, lang) : [];
    return (output) => {
      if (stage.guide.lab !== guide.lab || played.has(key)) return;
      const patterns = (step.show ?? []).map(fill).map(patternOf);
      played.set(key, { path, wholeOutput: output, output: excerpt(output, patterns) });
    };
  };
  const variant = guide.variants?.find((one) => one.id === EXAMPLE) ?? { id: EXAMPLE };
  const context = { ...runContext(), codeByGuide: await loadGuideCode(), onCommand };
  const read = (page: Guide, one: Variant) => new Reader(beginJourney(page, one, context), page, one).read();
  const instructions = guide.instructions.filter(({ kind }) => kind === 'verify');
  const { names, steps, signs } = guide.guide;
  try {
    // The shared verification shows a healthy cluster, whatever the guide's example ends with.
    if (instructions.length > 0)
      read({ ...guide, instructions, questions: [], guide: { names, steps, signs } }, HEALTHY);
    read(guide, variant);
  } catch (cause) {
    throw new Error(`Guide '${id}': ${problemOf(cause, []).message}`, { cause });
  }
  return played;
}

const guides = new Map<string, Promise<PlayedGuide>>();

export function playedGuide(id: string, lang: Lang): Promise<PlayedGuide> {
  const key = `${lang}/${id}`;
  const played = guides.get(key) ?? asyncBuildResult(['guide', key], () => playExample(id, lang));
  guides.set(key, played);
  return played;
}

/**
 * Returns a step's commands with their output. If `prefixes` is given, each one selects the next command that starts
 * with it.
 * @throws Error when the exercise has no such step or command, or the example misses a goal.
 */
export async function playedCommands(
  id: string,
  lang: Lang,
  step: string,
  prefixes?: readonly string[],
): Promise<readonly PlayedCommand[]> {
  const guide = loadGuide(id, lang);
  const played = await playedGuide(id, lang);
  const example = valuesOf(guide);
  return actionsOf(guide, step, prefixes).flatMap(({ key, command }) => {
    if (!command) return [];
    const filled = { host: fillText(command.host, example), text: fillText(command.text, example) };
    return { ...filled, key, template: command, output: '', wholeOutput: '', path: [], ...played.get(key) };
  });
}
