/** Finds the unit tests and sweeps that a change can reach. */
import { type Exercise, filesNaming } from './exercises.ts';
import { filesOf, PAGE, type Reach, spread } from './graph.ts';
import type { Project } from './project.ts';
import { SCRIPT } from './references.ts';
import { keepsCode } from './same-code.ts';
import type { Change } from './work.ts';

/**
 * These modules read every exercise and every lesson, but most of their users ask for a single exercise. So a change
 * does not spread through them. It goes to the files that name the exercise, and to those that go through all of them.
 */
const CATALOGUE =
  /^src\/(site\/exercises\/|site\/build\/exercises\.ts|compat\/labs\/find\.ts)|^virtual:exercises$/;

/** The exports of those modules that concern one exercise, which the caller has to name. */
const FOR_ONE_EXERCISE = [
  ...['loadExercise', 'loadSetup', 'loadCode', 'readExercise', 'compileSource', 'codeOf'],
  ...[
    'labName',
    'labSlug',
    'revisionOf',
    'guideOf',
    'isLessonLab',
    'MAIN_FILE',
    'FIRST_HOUR_ID',
    'DUAL_NODE_ID',
  ],
];
/** These go through the drills' tickets, but through no lab or guide. */
const FOR_ALL_TICKETS = ['loadTickets', 'collectTickets', 'ticketSummaries'];

/** As in `import { labIds, type Revision } from '../exercises/index.ts'`. */
const CATALOGUE_IMPORT = /^import \{([^}]*)\} from '[^']*(?:\/exercises(?:\/\w+)?|\/labs\/find)\.ts'/gm;

/** The released links are compressed, so the exercises that they name cannot be seen. */
const RELEASED_SAMPLES = 'tests/released/samples.ts';

/** The files that import anything from the catalogue but these names. */
function usersBeyond(harmless: readonly string[], files: Project['files']): string[] {
  return [...files].flatMap(([path, text]) => {
    const names = [...text.matchAll(CATALOGUE_IMPORT)].flatMap(([, list = '']) => list.split(','));
    const values = names
      .map((name) => name.trim())
      .filter((name) => name !== '' && !name.startsWith('type '));
    return !CATALOGUE.test(path) && values.some((name) => !harmless.includes(name)) ? path : [];
  });
}

/** For each of the changes, and for whatever they reach, the files that import, start or read it. */
export function reachInUnitTests(changes: readonly Change[], { files, usersOf, exerciseOf }: Project): Reach {
  const usersOfAllTickets = usersBeyond(FOR_ONE_EXERCISE, files);
  const usersOfAllLabs = usersBeyond([...FOR_ONE_EXERCISE, ...FOR_ALL_TICKETS], files);
  const outsideCatalogue = (paths: readonly string[]): string[] =>
    paths.filter((path) => !CATALOGUE.test(path));

  function readersOf(path: string): string[] {
    const readers = filesOf(usersOf(path), 'read');
    return exerciseOf(path) || PAGE.test(path) ? outsideCatalogue(readers) : readers;
  }

  const seen = new Set<Exercise>();
  function usersOfExercise(exercise: Exercise): string[] {
    if (seen.has(exercise)) return [];
    seen.add(exercise);
    // A test may take the id from a page or a data file that it reads.
    const naming = filesNaming(exercise, files).flatMap((path) =>
      SCRIPT.test(path) ? path : readersOf(path),
    );
    const usersOfAll = exercise.folder.startsWith('drills/') ? usersOfAllTickets : usersOfAllLabs;
    return [...usersOfAll, RELEASED_SAMPLES, ...outsideCatalogue(naming)];
  }

  function next(file: string): string[] {
    // Unit tests read a page as text, without the components that it shows.
    const users = filesOf(usersOf(file), 'import', 'start').filter((user) => !user.startsWith('content/'));
    const exercise = exerciseOf(file);
    return exercise ? [...outsideCatalogue(users), ...usersOfExercise(exercise)] : users;
  }

  const chains = changes.flatMap((change) => [
    ...(keepsCode(change) ? [] : [[change.path]]),
    ...readersOf(change.path).map((reader) => [change.path, reader]),
  ]);
  return spread(chains, next);
}
