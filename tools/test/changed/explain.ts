/** The text in which `npm test -- changed` says what it has chosen, and why. */
import { isPage } from './pages.ts';
import type { Chosen, Selection } from './select.ts';
import { EVERY_PAGE } from './visits.ts';

/** More lines than these would push the beginning off the screen. `--list` shows all. */
const SHOWN_REASONS = 6;
/** So many fit on a line. */
const SHOWN_PAGES = 2;

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`;

function nameOf(node: string): string {
  if (node === EVERY_PAGE) return 'every page';
  return isPage(node) ? `the page ${node}` : node.replace(/(.*)#slides$/, 'the slides of $1');
}

function listed(lines: readonly string[], showsAll: boolean, noun: string): string[] {
  const hidden = showsAll ? 0 : lines.length - SHOWN_REASONS;
  if (hidden <= 1) return [...lines];
  return [...lines.slice(0, SHOWN_REASONS), `  … and ${hidden} more ${noun}`];
}

/** `, which shows on the page /tour/, the page /course/ and 3 more`, or nothing if the chains pass no page. */
function pagesOf(chains: readonly (readonly string[])[]): string {
  const reached = new Set(chains.flat().filter(isPage));
  const pages = reached.has(EVERY_PAGE) ? [EVERY_PAGE] : [...reached];
  const named = pages.slice(0, SHOWN_PAGES).map(nameOf).join(', ');
  const more = pages.length > SHOWN_PAGES ? ` and ${pages.length - SHOWN_PAGES} more` : '';
  return named && `, which shows on ${named}${more}`;
}

/** One line for each changed file, with the number of tests that it brings in. The file with the most comes first. */
function reasons(chosen: Chosen): string[] {
  const byChange = Map.groupBy(chosen.values(), ([changed = '']) => changed);
  return [...byChange]
    .sort(([, one], [, other]) => other.length - one.length)
    .map(([changed, chains]) => `  ${chains.length} for ${changed}${pagesOf(chains)}`);
}

/** Each chain of files that leads from a change to tests, with those tests below it. */
function testsByChain(chosen: Chosen): string[] {
  const leadingTo = ([test, chain]: readonly [string, readonly string[]]): readonly string[] =>
    chain.length > 1 && chain.at(-1) === test ? chain.slice(0, -1) : chain;
  const groups = Map.groupBy(chosen, (entry) => leadingTo(entry).map(nameOf).join(' → '));
  return [...groups].flatMap(([chain, tests]) => [`  ${chain}`, ...tests.map(([test]) => `      ${test}`)]);
}

function section(title: string, noun: string, chosen: Chosen, showsAll: boolean): string[] {
  if (chosen.size === 0) return [`${title}: none.`];
  const details = showsAll ? testsByChain(chosen) : listed(reasons(chosen), false, 'changed files');
  return [`${title}: ${count(chosen.size, noun)}`, ...details];
}

export function explainChanges(base: string, paths: readonly string[], showsAll: boolean): string {
  const lines = paths.map((path) => `  ${path}`);
  return [`${count(paths.length, 'file')} changed since ${base}:`, ...listed(lines, showsAll, 'files')].join(
    '\n',
  );
}

export function explainSelection(selection: Selection, showsAll: boolean): string {
  const { skippedChecks, unitTests, exercises, browserTests, releaseTests } = selection;
  const skipped = skippedChecks.join('; ');
  return [
    skipped ? `Checks: all whose inputs have changed.\n  Left out: ${skipped}.` : 'Checks: all.',
    ...section('Unit tests and sweeps', 'file', unitTests, showsAll),
    ...(exercises ? [`  Sweeps over all exercises play only what depends on ${exercises.join(', ')}.`] : []),
    ...section('Browser tests', 'test', browserTests, showsAll),
    ...section('Release tests', 'file', releaseTests, showsAll),
    ...(releaseTests.size > 0 ? ['  These build the npm archive, and need nginx, Firefox and WebKit.'] : []),
  ].join('\n');
}
