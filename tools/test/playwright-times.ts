/** A Playwright reporter that records the duration of each test file. */
import { relative } from 'node:path';
import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter';
import { reportTimes, type Timing } from './times.ts';

export default class TimesReporter implements Reporter {
  private readonly timings: Timing[] = [];

  onTestEnd({ location }: TestCase, { duration }: TestResult): void {
    this.timings.push([relative('.', location.file), duration]);
  }

  onEnd(): void {
    reportTimes(this.timings);
  }
}
