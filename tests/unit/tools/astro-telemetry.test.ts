import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const LAUNCHER = 'tools/astro/run.ts';

it('starts Astro with its telemetry turned off', () => {
  const report =
    'data:text/javascript,process.on("exit", () => console.log(process.env.ASTRO_TELEMETRY_DISABLED))';
  const { stdout } = spawnSync(process.execPath, ['--import', report, LAUNCHER, '--version'], {
    env: { ...process.env, ASTRO_TELEMETRY_DISABLED: undefined, NO_COLOR: '1' },
    encoding: 'utf8',
  });
  expect(stdout).toMatch(/astro.*v\d.*\n1\n$/s);
});

it('starts Astro in no other way', () => {
  const files = globSync([
    'package.json',
    '*.config.ts',
    'tools/**/*.{ts,mjs}',
    '.ci/run',
    '.github/**/*.yml',
  ]);
  const startsAstro = /(?<!`)\bastro (dev|build|preview|sync|check)\b|\('astro'|bin\/astro/;
  expect(files.filter((file) => startsAstro.test(readFileSync(file, 'utf8')))).toEqual([LAUNCHER]);
});
