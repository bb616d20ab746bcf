/** Every component at the root of a Preact tree is wrapped in `withErrorBoundary`. */
import { globSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { normalize, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { componentsOf, readWidgets } from '#site/build/declarations.ts';

const read = (file: string): string => readFileSync(file, 'utf8');

/** The components that `pattern` captures, each with the file that uses it. */
function roots(files: string[], pattern: RegExp): { file: string; name: string }[] {
  return globSync(files).flatMap((file) =>
    [...read(file).matchAll(pattern)].map(([, name]) => ({ file, name })),
  );
}

function isProtected(file: string, name: string): boolean {
  const source = read(file);
  const target = new RegExp(`^import ${name}\\b[^;]*? from '(.+)'`, 'm').exec(source)?.[1];
  return target
    ? read(createRequire(resolve(file)).resolve(target)).includes('\nexport default withErrorBoundary(')
    : source.includes(`const ${name} = withErrorBoundary(`);
}

test.each([
  ['Astro hydrates', ['src/**/*.astro', 'content/**/*.mdx'], /<([A-Z]\w*)[^<]*?\sclient:[a-z]/g],
  ['a script mounts', ['src/**/*.tsx'], /\b(?:render|hydrate)\(\s*<(\w+)/g],
])('every island that %s has an error boundary', (_, files, pattern) => {
  const islands = roots(files, pattern);
  expect(islands).not.toEqual([]);
  expect(islands.filter(({ file, name }) => !isProtected(file, name))).toEqual([]);
});

test('every declared island has an error boundary', () => {
  const components = readWidgets().flatMap(componentsOf);
  expect(components.filter((file) => !read(file).includes('\nexport default withErrorBoundary('))).toEqual(
    [],
  );
});

test('a component without the wrapper is reported', () => {
  expect(isProtected('src/widgets/ui/frame/LinkedFrame.tsx', 'WidgetFrame')).toBe(false);
});

test('only one file catches render errors', () => {
  const catching = globSync('src/**/*.{ts,tsx}').filter((file) =>
    /getDerivedStateFromError|componentDidCatch|useErrorBoundary/.test(read(file)),
  );
  expect(catching).toEqual([normalize('src/widgets/ui/frame/ErrorBoundary.tsx')]);
});
