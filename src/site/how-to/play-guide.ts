/** Plays a guide's exercise, so that the guide shows what its commands really print. */
import { stripVTControlCharacters } from 'node:util';
import { playStep } from '../../course/exercise/play.ts';
import { playLine } from '../../course/script/play.ts';
import { describeFailure } from '../../course/script/run.ts';
import { loadSimulation } from '../../course/start/simulation.ts';
import type { Lang } from '../../i18n/language.ts';
import { loadExercise, loadSetup } from '../exercises/index.ts';
import { type ClickLine, clickLines } from '../sessions/click-lines.ts';
import { excerpt } from './excerpt.ts';

export interface PlayedCommand {
  readonly host: string;
  readonly text: string;
  /** The command's output, shortened to the lines that the step is about. */
  readonly output: string;
  readonly path: readonly ClickLine[];
}

/** The commands of each step, keyed by step id. */
type PlayedGuide = ReadonlyMap<string, readonly PlayedCommand[]>;

async function play(id: string, lang: Lang): Promise<PlayedGuide> {
  const { start, steps } = await loadExercise(id, lang);
  if (!start) throw new Error(`The exercise '${id}' has no cluster, so it cannot back a guide.`);
  const simulation = await loadSimulation(start, loadSetup);
  const view = { session: Object.keys(simulation.world.hardware.hosts)[0] ?? '' };
  const played = steps.map((step): [string, PlayedCommand[]] => {
    const commands = step.solution.flatMap((line) => {
      const canClick = line.kind === 'command' && !step.inShell?.includes(line.text);
      const path = canClick ? clickLines(line, simulation.world, lang) : [];
      const output = stripVTControlCharacters(playLine(simulation, line, view));
      if (line.kind !== 'command') return [];
      return [{ host: line.host, text: line.text, output: excerpt(output, step.show), path }];
    });
    const failure = playStep({ ...step, solution: [] }, simulation);
    if (failure) throw new Error(`Guide '${id}', step '${step.id}': ${describeFailure(failure)}`);
    return [step.id, commands];
  });
  return new Map(played);
}

const guides = new Map<string, Promise<PlayedGuide>>();

/**
 * Returns a step's commands with their output. If `prefixes` is given, each one selects the next command that starts
 * with it.
 * @throws Error when the exercise has no such step or command, or its solution misses a goal.
 */
export async function playedCommands(
  id: string,
  lang: Lang,
  step: string,
  prefixes?: readonly string[],
): Promise<readonly PlayedCommand[]> {
  const guide = guides.get(`${lang}/${id}`) ?? play(id, lang);
  guides.set(`${lang}/${id}`, guide);
  const commands = (await guide).get(step);
  if (!commands) throw new Error(`The exercise '${id}' has no step '${step}'.`);
  let from = 0;
  const pick = (prefix: string): PlayedCommand => {
    from = commands.findIndex(({ text }, index) => index >= from && text.startsWith(prefix)) + 1;
    const command = commands[from - 1];
    if (!command)
      throw new Error(`Step '${step}' of '${id}' has no further command that begins with '${prefix}'.`);
    return command;
  };
  return prefixes?.map(pick) ?? commands;
}
