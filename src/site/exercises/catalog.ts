/** Finds the built-in exercises by their folders. */

import { globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { labName } from '#course/exercise/lab-name.ts';
import type { ExerciseFile } from '#course/exercise/schema.ts';
import { BUILD_A_CLUSTER_ID } from '#course/progress/progress.ts';
import { type ExerciseSource, LABS_FOLDER, MAIN_FILE, readExercise } from './files.ts';
import { type Revision, readReleased, revisionsOf } from './revisions.ts';

export interface CatalogEntry extends Pick<ExerciseFile, 'id' | 'kind' | 'lesson'> {
  readonly folder: string;
  /** The parsed YAML files. */
  readonly source: ExerciseSource;
  /** Like `source`, but with the file's own revision number, even if an edit has outdated it. */
  readonly written: ExerciseSource;
  /** All revisions, beginning with the current one, which is `source`. */
  readonly revisions: readonly Revision[];
}

export { BUILD_A_CLUSTER_ID };
/** The lab that builds the dual node. The build guide uses the same tasks. */
export const DUAL_NODE_ID = 'build-dual-node';

/** The path of a lab's page below the language root. */
export const labSlug = (id: string): string => (id === BUILD_A_CLUSTER_ID ? id : `labs/${labName(id)}`);

/** Returns the slug of the how-to guide that this exercise belongs to, if any. */
export const guideOf = ({ folder }: CatalogEntry): string | undefined => /^how-to\/(.+)$/.exec(folder)?.[1];

/**
 * Whether a lesson shows this lab. "Build a cluster", the dual node and the guides' exercises only name a lesson as
 * their topic.
 */
export const isLessonLab = (entry: CatalogEntry): boolean =>
  entry.kind === 'lab' &&
  ![BUILD_A_CLUSTER_ID, DUAL_NODE_ID].includes(entry.id) &&
  guideOf(entry) === undefined;

/** An exercise in TypeScript would be left out of the site without notice. */
function refuseTypeScript(mainFiles: readonly string[]): void {
  const stray = globSync(['*/lab.ts', 'drills/*.ts'], { cwd: LABS_FOLDER }).find(
    (path) => !mainFiles.includes(join(dirname(path), MAIN_FILE)),
  );
  if (stray)
    throw new Error(`${join(LABS_FOLDER, stray)}: write this exercise as a folder with ${MAIN_FILE}.`);
}

/**
 * Reads all built-in exercises from `labs/`, sorted by id.
 * @throws Error that names the file and line of a problem, or the folders that share an id.
 */
export function readCatalog(): readonly CatalogEntry[] {
  const paths = globSync([`*/${MAIN_FILE}`, `{drills,how-to}/*/${MAIN_FILE}`], { cwd: LABS_FOLDER });
  refuseTypeScript(paths);
  const released = readReleased();
  const entries = paths.map((path): CatalogEntry => {
    const written = readExercise(join(LABS_FOLDER, path));
    const revisions = revisionsOf(written, released);
    const [{ source }] = revisions;
    const { id, kind, lesson } = source.file;
    return { id, kind, lesson, folder: dirname(path).replaceAll('\\', '/'), source, written, revisions };
  });
  entries.sort((one, other) => one.id.localeCompare(other.id, 'en', { numeric: true }));
  for (const entry of entries) {
    const first = entries.find(({ id }) => labName(id) === labName(entry.id));
    if (first !== entry)
      throw new Error(`labs/${first?.folder} and labs/${entry.folder} have the same id, '${entry.id}'.`);
  }
  return entries;
}

let catalog: readonly CatalogEntry[] | undefined;

/** The built-in exercises, read on first use. */
export function builtInCatalog(): readonly CatalogEntry[] {
  catalog ??= readCatalog();
  return catalog;
}
