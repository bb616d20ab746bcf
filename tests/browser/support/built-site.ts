/** The files of `dist/` by their address. Each is read and parsed once. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { parse } from 'node-html-parser';
import { cached } from '#site/build/graph.ts';
import { ACCESSIBILITY_RULES } from './markup/accessibility.ts';
import { componentsOf } from './markup/components.ts';
import { CONTENT_RULES, targetsOf } from './markup/content.ts';
import { parsePage } from './markup/page.ts';

const fileOf = (address: string) => `dist${address.replace(/[?#].*/, '').replace(/\/$/, '/index.html')}`;

const readText = cached((file) => readFileSync(file, 'utf8'));
const readDocument = cached((file) => parse(readText(file)));

export const isBuilt = (address: string): boolean =>
  statSync(fileOf(address), { throwIfNoEntry: false })?.isFile() ?? false;

export const textAt = (address: string): string => readText(fileOf(address));

export const documentAt = (address: string) => readDocument(fileOf(address));

/** What the tests need to know about every page. The documents themselves are too large to keep. */
export const surveyOf = cached((address) => {
  const page = parsePage(address, textAt(address));
  return {
    flaws: [...ACCESSIBILITY_RULES, ...CONTENT_RULES].flatMap((rule) => rule(page)),
    ids: new Set(page.byId.keys()),
    targets: targetsOf(page),
    components: componentsOf(page),
  };
});

/** The address of every page. */
export const builtPages = (): readonly string[] =>
  globSync('**/*.html', { cwd: 'dist' }).map((path) => `/${path.replace(/index\.html$/, '')}`);
