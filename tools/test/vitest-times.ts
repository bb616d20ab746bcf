import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';
import { reportTimes } from './times.ts';

/**
 * A Vitest reporter that records the duration of each test file. It includes import time, because many files prepare
 * a cluster at the top level.
 */
export default class TimesReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    reportTimes(
      modules.map((module) => {
        const { collectDuration, duration } = module.diagnostic();
        return [relative('.', module.moduleId), collectDuration + duration];
      }),
    );
  }
}
