import { type ExerciseOf, exerciseFinder } from './exercises.ts';
import { buildGraph, type UsersOf } from './graph.ts';

/** The files of the checkout by their paths, and how they are connected. */
export interface Project {
  readonly files: ReadonlyMap<string, string>;
  readonly usersOf: UsersOf;
  readonly exerciseOf: ExerciseOf;
}

export function readProject(files: ReadonlyMap<string, string>): Project {
  return { files, usersOf: buildGraph(files), exerciseOf: exerciseFinder(files) };
}
