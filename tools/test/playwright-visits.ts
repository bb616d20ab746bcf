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
  private readonly file: string;

  constructor({ file = VISITS_FILE } = {}) {
    this.file = file;
  }

  onBegin(_config: FullConfig, suite: Suite): void {
    const tests = suite.allTests();
    if (process.env.TEST_WHOLE_SUITE && tests.length > 0) this.existing = new Set(tests.map(nameOf));
  }

  onTestEnd(test: TestCase, { status, annotations }: TestResult): void {
    const pages = annotations.find(({ type }) => type === VISITS)?.description;
    if (status === 'passed') this.seen.set(nameOf(test), pages ? pages.split(' ') : []);
  }

  onEnd(): void {
    const before = existsSync(this.file) ? readFileSync(this.file, 'utf8') : '';
    const known = [...parseVisits(before)].filter(([test]) => this.existing?.has(test) ?? true);
    const after = formatVisits(withSeen(new Map(known), this.seen));
    if (after === before) return;
    writeFileSync(this.file, after);
    console.log(`Updated ${this.file}. Commit it with your tests.`);
  }

  printsToStdio(): boolean {
    return false;
  }
}
