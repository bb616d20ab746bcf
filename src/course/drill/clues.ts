/**
 * Determines which clues the learner found. A clue is found if its command, in any spelling, was typed or clicked on
 * its host and printed the clue.
 */
import type { World } from '../exercise/exercise.ts';
import type { Clue } from './incident.ts';
import { callsOf, hostNamed, type ProgramCall, typedCommands } from './typed-commands.ts';

export interface ClueResult extends Clue {
  /** The command line with which the learner ran the clue's command, if any. */
  readonly typed: string | undefined;
  readonly isFound: boolean;
}

const FILE_READERS = ['cat', 'less', 'more', 'head', 'tail', 'grep', 'egrep'];
const WITH_SUBCOMMAND = [
  'qm',
  'pct',
  'pvecm',
  'pvesm',
  'pvesr',
  'pvenode',
  'ha-manager',
  'systemctl',
  'zfs',
  'zpool',
  'ip',
];
const WITH_TARGET = ['ping', 'ssh'];

const operandsOf = ({ words }: ProgramCall) => words.slice(1).filter((word) => !word.startsWith('-'));
const fileName = (path: string) => path.replace(/\/$/, '').replace(/.*\//, '');

/** Whether the typed command reads the clue's file, by any path, or a file in the directory that the clue searches. */
function readsSameFile(typed: ProgramCall, wanted: ProgramCall): boolean {
  const path = operandsOf(wanted).at(-1) ?? '';
  return operandsOf(typed).some((word) => fileName(word) === fileName(path) || word.startsWith(`${path}/`));
}

/**
 * Whether the typed command is equivalent to the clue's. Options are ignored, and a subcommand may be abbreviated, as
 * in `ip a`.
 */
function isSameCall(world: World, typed: ProgramCall, wanted: ProgramCall): boolean {
  const [program = ''] = wanted.words;
  const [typedProgram = ''] = typed.words;
  if (typed.host !== wanted.host) return false;
  if (FILE_READERS.includes(program))
    return FILE_READERS.includes(typedProgram) && readsSameFile(typed, wanted);
  if (typedProgram !== program) return false;
  if (WITH_TARGET.includes(program)) {
    const targetOf = (call: ProgramCall) => call.words.map((word) => hostNamed(world, word)).find(Boolean);
    return targetOf(typed) === targetOf(wanted);
  }
  if (!WITH_SUBCOMMAND.includes(program)) return true;
  const [subcommand = ''] = operandsOf(wanted);
  const [typedSubcommand] = operandsOf(typed);
  return typedSubcommand !== undefined && subcommand.startsWith(typedSubcommand);
}

export function clueResults(clues: readonly Clue[], world: World): ClueResult[] {
  const commands = typedCommands(world);
  return clues.map((clue) => {
    const [wanted] = callsOf(world, clue.command.host, clue.command.text);
    const tries = commands.filter(
      ({ calls }) => wanted && calls.some((call) => isSameCall(world, call, wanted)),
    );
    const found = tries.find(({ output }) => output.includes(clue.shows));
    return { ...clue, typed: (found ?? tries.at(-1))?.line, isFound: found !== undefined };
  });
}
