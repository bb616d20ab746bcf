/** Tells which lab, drill or guide a file belongs to. */
import { labName } from '../../../src/course/exercise/lab-name.ts';
import { escapeRegExp } from '../../../src/site/glossary/first-uses.ts';

export interface Exercise {
  readonly id: string;
  /** Below `labs/`, as in `pull-plug`, `drills/vm-start` or `how-to/unlock-guest`. */
  readonly folder: string;
}

/** Finds the owner of a file in an exercise's folder, of a guide's page, or of a copy in `labs/released/`. */
export type ExerciseOf = (path: string) => Exercise | undefined;

export function exerciseFinder(files: ReadonlyMap<string, string>): ExerciseOf {
  const exercises = [...files].flatMap(([path, text]): Exercise[] => {
    const folder = /^labs\/(.+)\/exercise\.yaml$/.exec(path)?.[1];
    const id = folder && /^id: *['"]?([^\s'"]+)/m.exec(text)?.[1];
    return folder && id ? [{ id, folder }] : [];
  });
  return (path) => {
    const guide = /^content\/docs\/(?:\w\w\/)?(how-to\/[^/]+)\.mdx$/.exec(path)?.[1];
    const released = /^labs\/released\/(.+)\.\d+\.json$/.exec(path)?.[1];
    return exercises.find(
      ({ id, folder }) =>
        path.startsWith(`labs/${folder}/`) ||
        folder === guide ||
        (released && labName(id) === labName(released)),
    );
  };
}

/** The scripts, pages and data files in which the exercise's id or folder stands in quotes, or as a YAML value. */
export function filesNaming({ id, folder }: Exercise, files: ReadonlyMap<string, string>): string[] {
  const names = [id, `labs/${folder}`].map(escapeRegExp).join('|');
  // The id of a drill is that of its ticket and a number.
  const named = new RegExp(`(['"\`]|: )(${names})(-\\d+)?['"\`/,}\\s]`);
  return [...files].flatMap(([path, text]) => (!path.endsWith('.md') && named.test(text) ? path : []));
}
