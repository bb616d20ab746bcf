import { spawnSync } from 'node:child_process';
import { globSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { tempProject } from '../support/temp-project.ts';

const SETTINGS = [
  'package.json',
  'tsconfig.json',
  ...globSync('tools/check/{oldest-browsers.ts,{no-dom,pages}/**/*.{ts,json}}'),
];
const CHECK = `const { checkTypes } = await import('${new URL('../../../tools/check/types.ts', import.meta.url)}');
console.log(JSON.stringify(await checkTypes()));`;

/** Each line is too new for one of the oldest browsers. */
const TOO_NEW = `export const a = new Uint8Array(1).toBase64();
export const b = [1].values().map(String);
export const c = RegExp.escape('.');
export const d = Temporal.Now;
export const e = /(?i:a)b/;
export const f = new ArrayBuffer(1).resizable;
`;
const SUPPORTED = 'export const a = Object.groupBy(new Set([1]).difference(new Set([2])), String);\n';

/** The file and line of each error. */
function errorsIn(files: Record<string, string>): string[] {
  const { root } = tempProject(files, SETTINGS);
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'));
  const { stdout } = spawnSync(process.execPath, ['--eval', CHECK], { cwd: root, encoding: 'utf8' });
  const { ok, lines } = JSON.parse(stdout);
  const errors = lines.flatMap((line) => /^(\S+)\((\d+),\d+\): error/.exec(line)?.slice(1).join(':') ?? []);
  expect(ok).toBe(errors.length === 0);
  return errors;
}

const everyLineOf = (file: string) => [1, 2, 3, 4, 5, 6].map((line) => `${file}:${line}`);

it('rejects what the oldest browsers lack in all code that a page can load', () => {
  const errors = errorsIn({
    'src/course/new.ts': TOO_NEW,
    'src/course/dom.ts': 'export const title = document.title;\n',
    'src/widgets/new.ts': TOO_NEW,
    'src/widgets/node.ts': 'export const folder = process.cwd();\n',
    'src/site/page/script.ts': TOO_NEW,
    'src/site/page/Page.astro':
      "<p />\n<script>\n  import './script.ts';\n  RegExp.escape('.');\n</script>\n",
    'tools/wrong.ts': "export const count: number = 'one';\n",
  });
  expect(errors.toSorted()).toEqual([
    'build/component-scripts/src/site/page/Page.astro.0.ts:4',
    'src/course/dom.ts:1',
    ...everyLineOf('src/course/new.ts'),
    ...everyLineOf('src/site/page/script.ts'),
    ...everyLineOf('src/widgets/new.ts'),
    'src/widgets/node.ts:1',
    'tools/wrong.ts:1',
  ]);
});

it('lets code that runs only in Node use all that Node has', () => {
  const files = { 'src/site/build/a.ts': TOO_NEW, 'src/cli/a.ts': TOO_NEW, 'tools/a.ts': TOO_NEW };
  expect(errorsIn({ ...files, 'src/course/a.ts': SUPPORTED, 'src/widgets/a.ts': SUPPORTED })).toEqual([]);
});
