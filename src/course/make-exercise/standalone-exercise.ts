/** Reads a standalone exercise file that users share: a single YAML or JSON text without code. */
import { FALLBACK_LANGUAGE, type Lang } from '#i18n/language.ts';
import { fingerprintOf } from '../base/fingerprint.ts';
import { isObject, parseJson } from '../base/json.ts';
import { type Incident, incidentOf } from '../drill/incident.ts';
import { bindExercise } from '../exercise/bind.ts';
import { compileExercise } from '../exercise/compile.ts';
import type { Exercise } from '../exercise/exercise.ts';
import { lintExercise } from '../exercise/lint.ts';
import { type Problem, problemOf } from '../exercise/problem.ts';
import { BYTES_MAX, readYaml, YamlError, type YamlFile } from '../exercise/read.ts';
import type { ExerciseFile } from '../exercise/schema.ts';
import type { Wording } from '../exercise/sentence.ts';
import { validateExercise } from '../exercise/validate.ts';
import { FILE_KINDS, type FileProblem } from '../files/problem.ts';
import { declaredFileKind } from '../files/versioned.ts';
import { SCRIPT_MS_MAX, totalWait } from '../script/script.ts';

const VERSION = 1;

export interface ExerciseProblem {
  readonly problem: 'exercise';
  /** The stage that rejected the file: the YAML parser, the schema, the lint rules or the script parser. */
  readonly cause: 'syntax' | 'field' | 'rule' | 'script';
  /** The error message in English, as `exercise check` prints it. */
  readonly message: string;
  readonly line: number;
  /** A path such as `steps.0.goals`. */
  readonly field: string;
}

export type StandaloneProblem = FileProblem | ExerciseProblem | { readonly problem: 'demo' };

/** Derives a ticket's cause and seed from its content, so that the learner and the grader get the same case. */
function caseOf({ id, layout, variants = [] }: ExerciseFile): readonly [cause: number, seed: number] {
  const digits = [...fingerprintOf({ id, layout, variants })];
  const number = digits.reduce((sum, digit) => (sum * 31 + digit.charCodeAt(0)) % 1_000_003, 0);
  return [number % variants.length, 1 + (number % 9973)];
}

/** The case of a ticket with variants; undefined for any other exercise. */
export function standaloneIncident(
  file: ExerciseFile,
  lang: Lang,
  sentences: Wording['sentences'],
): Incident | undefined {
  if (!file.variants) return undefined;
  return incidentOf({ compiled: compileExercise(file, lang, { sentences }), code: {} }, ...caseOf(file));
}

/**
 * Makes the file playable. `sentences` is all of `content/i18n/checks.<lang>.json`. Never throws for a file that
 * `readStandaloneExercise` has accepted.
 */
export function bindStandalone(file: ExerciseFile, lang: Lang, sentences: Wording['sentences']): Exercise {
  return (
    standaloneIncident(file, lang, sentences)?.exercise ??
    bindExercise(compileExercise(file, lang, { sentences }))
  );
}

function kindProblem(text: string): FileProblem | undefined {
  const found = declaredFileKind(text);
  if (found === FILE_KINDS['quorate-exercise']) return undefined;
  return found ? { problem: 'other-kind', found } : { problem: 'foreign' };
}

function readData(text: string): YamlFile | StandaloneProblem {
  try {
    return readYaml(text);
  } catch (error) {
    const isBrokenJson = /^\s*\{\s*"/.test(text) && parseJson(text.trim()) === null;
    if (isBrokenJson || !(error instanceof YamlError)) return kindProblem(text) ?? { problem: 'damaged' };
    const { message, line } = error;
    return kindProblem(text) ?? { problem: 'exercise', cause: 'syntax', message, line, field: '' };
  }
}

/**
 * Reports a script that waits too long. A page plays a step's scripts without pausing, so an endless one would freeze
 * it.
 */
function longWait({ steps }: Exercise): Problem | undefined {
  for (const [index, step] of steps.entries())
    for (const field of ['setup', 'solution'] as const)
      if (totalWait(step[field] ?? []) > SCRIPT_MS_MAX)
        return { path: ['steps', index, field], message: `A ${field} may wait for at most 24 hours.` };
  return undefined;
}

function scriptProblem(file: ExerciseFile): Problem | undefined {
  try {
    return longWait(bindStandalone(file, FALLBACK_LANGUAGE, {}));
  } catch (error) {
    return problemOf(error, []);
  }
}

/** Parses and validates the file without playing it. Returns the file or its first problem. */
export function readStandaloneExercise(text: string): { readonly file: ExerciseFile } | StandaloneProblem {
  if (text.length > BYTES_MAX) return { problem: 'too-large', bytesMax: BYTES_MAX };
  if (text.trim() === '') return { problem: 'empty' };
  const yaml = readData(text);
  if ('problem' in yaml) return yaml;
  const { format, version } = isObject(yaml.data) ? yaml.data : {};
  const otherKind = kindProblem(typeof format === 'string' ? `format: ${format}` : text);
  if (otherKind) return otherKind;
  if (Number(version) > VERSION) return { problem: 'newer' };
  const refuse = (cause: ExerciseProblem['cause'], { path, row, message }: Problem): ExerciseProblem => ({
    problem: 'exercise',
    cause,
    message,
    line: yaml.lineOf(path, row),
    field: path.join('.'),
  });
  const valid = validateExercise(yaml.data);
  if ('problems' in valid)
    return valid.problems[0] ? refuse('field', valid.problems[0]) : { problem: 'damaged' };
  if (valid.file.kind === 'demo') return { problem: 'demo' };
  const [misfit] = lintExercise(valid.file, false);
  if (misfit) return refuse('rule', misfit);
  const unreadable = scriptProblem(valid.file);
  return unreadable ? refuse('script', unreadable) : valid;
}
