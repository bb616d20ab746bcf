/** The examples in the manual, so that a test runs exactly what a reader copies. */
import { globSync, readFileSync } from 'node:fs';
import { matchesGlob } from 'node:path';

const BLOCK = /^(`{3,})\w+ title="([^"]+)"\n([\s\S]*?)^\1$/gm;

/** Title → text of each code block on a page that opens like this: ```yaml title="content/course.yaml" */
export function docExamples(page: string): ReadonlyMap<string, string> {
  const markdown = readFileSync(page, 'utf8').replaceAll('\r\n', '\n');
  return new Map([...markdown.matchAll(BLOCK)].map(([, , title = '', text = '']) => [title, text]));
}

/** The text of the code block with that title. */
export function docExample(page: string, title: string): string {
  const text = docExamples(page).get(title);
  if (text === undefined) throw new Error(`${page} has no code block with title="${title}".`);
  return text;
}

/** Lists the files that match a glob pattern. */
type FileFinder = (pattern: string) => { readonly path: string; readonly text: string }[];

/** The examples of the whole manual whose title, the path that they are meant for, matches. */
export const exampleFiles: FileFinder = (pattern) =>
  globSync('docs/**/*.md')
    .flatMap((page) => [...docExamples(page)])
    .filter(([path]) => matchesGlob(path, pattern))
    .map(([path, text]) => ({ path, text }));

export const projectFiles: FileFinder = (pattern) =>
  globSync(pattern).map((path) => ({ path: path.replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }));

/** For a rule that the manual's examples must follow as the project's files do. */
export const filesAndExamples: FileFinder = (pattern) => [...projectFiles(pattern), ...exampleFiles(pattern)];
