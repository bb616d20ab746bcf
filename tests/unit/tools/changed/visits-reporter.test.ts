import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { stagesOf } from '../../../../tools/test/arguments.ts';
import { parseVisits, VISITS } from '../../../../tools/test/changed/visits.ts';
import VisitsReporter from '../../../../tools/test/playwright-visits.ts';

const TEST = {
  titlePath: () => ['', '', 'tour.spec.ts', 'runs'],
  location: { file: 'tests/browser/tour.spec.ts' },
};

/** The tests that are listed after `npm test -- ARGS` has run one browser test and not seen another. */
async function listedAfter(args) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-visits-'));
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
    log.mockRestore();
    vi.unstubAllEnvs();
  });
  const file = join(folder, 'visits.tsv');
  writeFileSync(file, 'cards.spec.ts › not seen\t/flash-cards/\n');
  const step = (await stagesOf(args)).flat(2).find(({ name }) => name.includes('browser tests'));
  for (const [name, value] of Object.entries(step.env ?? {})) vi.stubEnv(name, value);

  const reporter = new VisitsReporter({ file });
  reporter.onBegin({}, { allTests: () => [TEST] });
  reporter.onTestEnd(TEST, { status: 'passed', annotations: [{ type: VISITS, description: '/tour/' }] });
  reporter.onEnd();
  return [...parseVisits(readFileSync(file, 'utf8')).keys()];
}

it('a whole run drops the entry of a test that no longer exists', async () => {
  expect(await listedAfter(['all'])).toEqual(['tour.spec.ts › runs']);
});

it.each(['tests/browser/tour.spec.ts', 'tests/browser --grep runs', 'browser 1/2'])(
  'npm test -- %s keeps the entries of the tests that it leaves out',
  async (args) => {
    expect(await listedAfter(args.split(' '))).toEqual(['cards.spec.ts › not seen', 'tour.spec.ts › runs']);
  },
);
