/** Reads an exercise from disk: a single file, or a folder with `exercise.yaml` and one file for each language. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { buildResult } from '#course/base/build-results.ts';
import { isObject } from '#course/base/json.ts';
import { type CompiledExercise, compileExercise } from '#course/exercise/compile.ts';
import type { ExerciseCode } from '#course/exercise/exercise.ts';
import { lintExercise } from '#course/exercise/lint.ts';
import type { Problem } from '#course/exercise/problem.ts';
import { BYTES_MAX, readYaml, YamlError, type YamlFile } from '#course/exercise/read.ts';
import type { ExerciseFile } from '#course/exercise/schema.ts';
import { validateExercise } from '#course/exercise/validate.ts';
import { WARNING_MESSAGES } from '#course/exercise/yaml-warnings.ts';
import { decodeText, NOT_TEXT } from '#course/files/decode-text.ts';
import { type GuideTemplate, validateGuide } from '#course/how-to/template.ts';
import type { Lang } from '#i18n/language.ts';
import { checkSentences } from '#widgets/ui/text/check-sentences.ts';
import { loadCode } from './code.ts';

export const LABS_FOLDER = 'labs';
export const MAIN_FILE = 'exercise.yaml';
const isRepository = !import.meta.url.includes('/build/npm/');
const TEXTS_FILE = /^([a-z]{2,3})\.yaml$/;

export interface ExerciseSource {
  readonly file: ExerciseFile;
  /** The same exercise with its placeholders and variants, if it belongs to a how-to guide. */
  readonly template?: GuideTemplate | undefined;
  /** The folder below `labs/`, if the exercise is built in. */
  readonly folder: string | undefined;
  readonly hasCode: boolean;
  /** Formats a problem as `file:line: step 'id': cause`. */
  readonly describe: (problem: Problem) => string;
  /** Returns the YAML warnings, each as `file:line: warning: cause`. */
  readonly warnings: () => readonly string[];
}

function readFile(path: string): YamlFile {
  try {
    const stat = statSync(path, { throwIfNoEntry: false });
    if (!stat?.isFile()) throw new Error('There is no such file.');
    if (stat.size > BYTES_MAX) throw new Error('The file is larger than 1 MB.');
    const text = decodeText(readFileSync(path));
    if (text === undefined) throw new Error(NOT_TEXT);
    return readYaml(text);
  } catch (cause) {
    const line = cause instanceof YamlError ? `:${cause.line}` : '';
    throw new Error(`${path}${line}: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
  }
}

/**
 * Returns the folder's path below `labs/` if it holds a built-in exercise. Always undefined in the installed npm
 * package, which is bundled and never runs code from a folder.
 */
function builtInFolder(folder: string): string | undefined {
  const below = relative(resolve(LABS_FOLDER), resolve(folder)).replaceAll('\\', '/');
  return isRepository && /^(drills\/|how-to\/)?[\w-]+$/.test(below) ? below : undefined;
}

function stepName(data: unknown, { path }: Problem): string {
  const [top, index, , textStep] = path;
  const step: unknown =
    top === 'steps' && isObject(data) && Array.isArray(data.steps) ? data.steps[Number(index)] : undefined;
  if (isObject(step))
    return typeof step.id === 'string' ? `step '${step.id}': ` : `step ${Number(index) + 1}: `;
  return top === 'texts' && path[2] === 'steps' && textStep !== undefined ? `step '${textStep}': ` : '';
}

function parseExercise(path: string): ExerciseSource {
  const mainPath = statSync(path, { throwIfNoEntry: false })?.isDirectory() ? join(path, MAIN_FILE) : path;
  const main = readFile(mainPath);
  const directory = basename(mainPath) === MAIN_FILE ? dirname(mainPath) : undefined;
  const languages = new Map(
    (directory ? readdirSync(directory).sort() : []).flatMap((name) => {
      const lang = TEXTS_FILE.exec(name)?.[1];
      const textsPath = join(dirname(mainPath), name);
      return lang ? [[lang, { path: textsPath, ...readFile(textsPath) }] as const] : [];
    }),
  );
  const texts = Object.fromEntries([...languages].map(([lang, { data }]) => [lang, data ?? {}]));
  const data =
    isObject(main.data) && languages.size > 0
      ? { ...main.data, texts: { ...Object(main.data.texts), ...texts } }
      : main.data;
  const describe = (problem: Problem) => {
    const [top, lang, ...rest] = problem.path;
    const own = top === 'texts' ? languages.get(String(lang)) : undefined;
    const place = own
      ? `${own.path}:${own.lineOf(rest)}`
      : `${mainPath}:${main.lineOf(problem.path, problem.row)}`;
    return `${place}: ${stepName(data, problem)}${problem.message}`;
  };
  const folder = directory && builtInFolder(directory);
  const result = isObject(data) && 'guide' in data ? validateGuide(data) : validateExercise(data);
  const problems = 'problems' in result ? result.problems : lintExercise(result.file, folder !== undefined);
  if ('problems' in result || problems.length > 0) throw new Error(problems.map(describe).join('\n'));
  const hasCode = folder !== undefined && existsSync(join(LABS_FOLDER, folder, 'checks.ts'));
  const warnings = () =>
    [{ path: mainPath, ...main }, ...languages.values()].flatMap((yaml) =>
      yaml.warnings().map(({ line, cause }) => `${yaml.path}:${line}: warning: ${WARNING_MESSAGES[cause]}`),
    );
  return { ...result, folder, hasCode, warnings, describe };
}

/**
 * Reads, validates and lints the exercise at a file or folder path.
 * @throws Error with one line for each problem that can be found without running the exercise.
 */
export function readExercise(path: string): ExerciseSource {
  let source: ExerciseSource | undefined;
  const parsed = (): ExerciseSource => (source ??= parseExercise(path));
  const data = buildResult(['exercise', path], () => {
    const { file, template, folder, hasCode } = parsed();
    return { file, template, folder, hasCode };
  });
  return { ...data, describe: (problem) => parsed().describe(problem), warnings: () => parsed().warnings() };
}

export async function codeOf({ folder, hasCode }: ExerciseSource): Promise<ExerciseCode> {
  return folder !== undefined && hasCode ? loadCode(folder) : {};
}

export function compileSource(source: ExerciseSource, lang: Lang): CompiledExercise {
  const sentences = checkSentences(lang);
  return compileExercise(source.file, lang, { sentences, folder: source.folder });
}
