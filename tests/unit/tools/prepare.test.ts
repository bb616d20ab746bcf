import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { tempProject } from '../support/temp-project.ts';

it.each([
  ['ci', 'the checkout', false],
  ['install', 'the checkout', false],
  ['pack', 'the checkout', true],
  ['install', 'another project', true],
])('npm %s in %s builds the package: %s', (command, place, builds) => {
  const { root } = tempProject(
    { 'tools/package/npm-files.ts': "export const buildNpmFiles = () => console.log('built');" },
    ['package.json', 'tools/package/prepare.ts'],
  );
  const project = place === 'the checkout' ? root : tempProject({}).root;
  const env = { npm_command: command, npm_config_local_prefix: project };
  const output = execFileSync(process.execPath, ['tools/package/prepare.ts'], { cwd: root, env });
  expect(output.includes('built')).toBe(builds);
});
