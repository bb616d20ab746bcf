/** The manual's example widget and figure run, and its list of explorables is complete. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { render } from 'preact-render-to-string';
import { expect, onTestFinished, test } from 'vitest';
import { readWidgets } from '#site/build/declarations.ts';
import { docExample } from '../support/doc-examples.ts';
import { frameOf, withAction } from './figures/frames.ts';

const MANUAL = 'docs/code/widgets.md';
const WIDGET_FILE = 'src/widgets/explorables/availability/redundancy/Redundancy.tsx';
const FIGURE_MANUAL = 'docs/code/figures.md';
const FIGURE_FILE = 'src/widgets/figures/backup/BackupFigures.tsx';
const IMPORT = /from '((?:\.|#content)[^']+)'/g;

/** Writes an example into a folder of its own, with its texts beside it, and loads it. */
async function loadExample(page: string, file = WIDGET_FILE) {
  mkdirSync('build', { recursive: true });
  const folder = mkdtempSync(path.resolve('build/widget-example-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const source = docExample(page, file).replace(IMPORT, (_, target: string) => {
    const imported = target.startsWith('#') ? target.slice(1) : path.posix.join(file, '..', target);
    if (!imported.endsWith('.json')) return `from '../../${imported}'`;
    writeFileSync(path.join(folder, path.basename(imported)), docExample(page, imported));
    return `from './${path.basename(imported)}'`;
  });
  writeFileSync(path.join(folder, 'Example.tsx'), source);
  return import(path.join(folder, 'Example.tsx'));
}

test.each([MANUAL, 'tests/released/manual/widget.txt'])(
  'the widget in %s shows its controls and result in both languages',
  async (page) => {
    const { default: Example } = await loadExample(page);
    const html = render(<Example lang="en" />);
    expect(html).toMatch(/The service is down for 8\.76\sh per year/);
    expect(html).toMatch(/aria-current="true"[^>]*>One server/);
    expect(html).toMatch(/type="range".*type="checkbox".*Shared power supply/);
    expect(render(<Example lang="de" />)).toMatch(/pro Jahr 8,76\sh aus/);
  },
);

test.each([FIGURE_MANUAL, 'tests/released/manual/figure.txt'])(
  'the figure in %s has a slider, and loses as many hours as it is set to',
  async (page) => {
    const { default: Player, FIGURES } = await loadExample(page, FIGURE_FILE);
    const html = render(<Player view="loss" lang="de" />);
    expect(html).toMatch(/<input type="range"[^>]*aria-label="Alter des Backups"/);
    expect(html).toMatch(/<ellipse.*<button[^>]*aria-label="sda zerstören"/);
    const { result, handles } = frameOf(FIGURES.loss, withAction(FIGURES.loss.stills[0], 'break'));
    expect([result, handles]).toEqual(['6 hours are lost.', []]);
  },
);

test('the manual describes every explorable, and its example names two of them', () => {
  const manual = 'docs/authoring/explorables.md';
  const described = [...readFileSync(manual, 'utf8').matchAll(/^### `(\w+)`/gm)].map(([, name]) => name);
  const wrappers = readWidgets()
    .filter(({ file }) => /widgets\/(explorables|study\/bet)\//.test(file))
    .map(({ tag }) => tag);
  expect(described.toSorted()).toEqual(wrappers.toSorted());
  const used = [...docExample(manual, 'explorables.mdx').matchAll(/<(\w+)/g)].map(([, name]) => name);
  expect(used.filter((name) => wrappers.includes(name))).toHaveLength(2);
});

test('the example widget has an error boundary', () => {
  expect(readFileSync(MANUAL, 'utf8')).toContain('export default withErrorBoundary(Redundancy);');
});
