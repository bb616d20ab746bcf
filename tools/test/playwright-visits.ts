/** A Playwright reporter that keeps the list of the pages that each test opens up to date. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { FullConfig, Reporter, Suite, TestCase, TestResult } from '@playwright/test/reporter';
import { formatVisits, parseVisits, VISITS, VISITS_FILE, withSeen } from './changed/visits.ts';

function nameOf(test: TestCase): string {
  const [_root, _project, _file, ...titles] = test.titlePath();
  const file = relative('tests/browser', test.location.file).replaceAll('\\', '/');
  return [file, ...titles].join(' › ');
}

export default class VisitsReporter implements Reporter {
  private readonly seen = new Map<string, readonly string[]>();
  /** All tests that exist. Only a run of the whole suite knows them. */
  private existing: ReadonlySet<string> | undefined;

  onBegin({ shard }: FullConfig, suite: Suite): void {
    const isWhole = (shard?.total ?? 1) === 1 && !process.argv.includes('--test-list-invert');
    if (isWhole && suite.allTests().length > 0) this.existing = new Set(suite.allTests().map(nameOf));
  }

  onTestEnd(test: TestCase, { status, annotations }: TestResult): void {
    const pages = annotations.find(({ type }) => type === VISITS)?.description;
    if (status === 'passed') this.seen.set(nameOf(test), pages ? pages.split(' ') : []);
  }

  onEnd(): void {
    const before = existsSync(VISITS_FILE) ? readFileSync(VISITS_FILE, 'utf8') : '';
    const known = [...parseVisits(before)].filter(([test]) => this.existing?.has(test) ?? true);
    const after = formatVisits(withSeen(new Map(known), this.seen));
    if (after === before) return;
    writeFileSync(VISITS_FILE, after);
    console.log(`Updated ${VISITS_FILE}. Commit it with your tests.`);
  }

  printsToStdio(): boolean {
    return false;
  }
}
