/** Reads the question bank from its files. */
import { readdirSync, readFileSync } from 'node:fs';
import { parseFrontmatter } from 'astro/markdown';
import { z } from 'astro/zod';
import { type CheckedBank, checkBank, type QuizFile } from '#course/quiz/bank.ts';
import { COURSE, LESSONS } from '../course/course-map.ts';
import { currentLessonId } from '../course/merged-lessons.ts';

const EXTENSION = '.yaml';

/** Reads and validates every quiz file in the folder, in course order. */
export function checkQuizFiles(folder: string): CheckedBank {
  const names = readdirSync(folder).filter((name) => name.endsWith(EXTENSION));
  const modules = names.map((name) => name.slice(0, -EXTENSION.length));
  const known = COURSE.map(({ slug }) => slug).filter((slug) => modules.includes(slug));
  const strays = modules.filter((slug) => !known.includes(slug));
  const read = [...known, ...strays].map((module) =>
    readQuiz(module, readFileSync(`${folder}/${module}${EXTENSION}`, 'utf8'), folder),
  );
  const files = read.flatMap((one) => ('data' in one ? [one] : []));
  const broken = read.flatMap((one) => ('problem' in one ? [one.problem] : []));
  const { quizzes, problems } = checkBank(files, {
    modules: COURSE,
    lessons: LESSONS.map(({ id }) => id),
    currentLesson: currentLessonId,
  });
  return { quizzes, problems: [...broken, ...problems] };
}

/** The front matter parser's error. It counts the opening `---` as line 1, and appends that position to its message. */
const yamlError = z.object({ message: z.string(), linePos: z.array(z.object({ line: z.number() })) });

/** Parses a quiz file with the front matter parser. Returns its data, or the syntax error with its line. */
export function readQuiz(
  module: string,
  text: string,
  folder = 'content/quizzes',
): QuizFile | { readonly problem: string } {
  const path = `${folder}/${module}${EXTENSION}`;
  try {
    return { module, path, data: parseFrontmatter(`---\n${text}\n---\n`).frontmatter };
  } catch (error) {
    const known = yamlError.safeParse(error).data;
    const [start] = known?.linePos ?? [];
    const what = start ? `line ${start.line - 1}: ${known?.message.split(' at line ')[0]}` : String(error);
    return { problem: `${path}: this is no YAML: ${what}` };
  }
}
