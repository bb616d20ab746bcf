/** Problems in an exercise file, with their location. */
import { ScriptError } from '../script/script.ts';

/**
 * A location in an exercise, as keys and list indexes from the top of the file. Texts are below `texts.<lang>`, even
 * if they are stored in a separate file.
 */
export type Path = readonly (string | number)[];

export interface Problem {
  readonly path: Path;
  /** The line within a script, from 0. */
  readonly row?: number | undefined;
  readonly message: string;
  /** Set if the problem is that the step's goals are met without its solution. */
  readonly isTooEasy?: true;
}

class ExerciseError extends Error implements Problem {
  readonly path: Path;
  readonly row: number | undefined;

  constructor({ path, row, message }: Problem) {
    super(message);
    this.path = path;
    this.row = row;
  }
}

/** Converts an error to a problem at `path`. An `ExerciseError` keeps its own path. */
export function problemOf(error: unknown, path: Path): Problem {
  if (error instanceof ExerciseError) return { path: error.path, row: error.row, message: error.message };
  const row = error instanceof ScriptError ? error.row : undefined;
  return { path, row, message: error instanceof Error ? error.message : String(error) };
}

/** Runs `work` and attaches `path` to any error that it throws. */
export function withErrorPath<T>(path: Path, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw new ExerciseError(problemOf(error, path));
  }
}
