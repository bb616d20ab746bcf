/** The examples in the manual, so that a test runs exactly what a reader copies. */
import { readFileSync } from 'node:fs';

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
