/** `exercise check` plays the manual's ticket, and names the line of each mistake in it. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { checkExercise } from '#cli/exercise/check.ts';
import { docExample } from '../../support/doc-examples.ts';

const PAGE = 'docs/authoring/drills.md';
const folder = mkdtempSync(join(tmpdir(), 'quorate-drill-'));
const [logic = '', texts = ''] = ['exercise', 'en'].map((name) =>
  docExample(PAGE, `labs/drills/no-web/${name}.yaml`),
);
afterAll(() => rmSync(folder, { recursive: true }));

function check(from = '', to = ''): Promise<readonly string[]> {
  writeFileSync(join(folder, 'exercise.yaml'), logic.replace(from, to));
  writeFileSync(join(folder, 'en.yaml'), texts.replace(from, to));
  return checkExercise(folder);
}

it('accepts the example', async () => {
  expect(await check()).toEqual([]);
});

it.each([
  ['systemctl disable --now pveproxy', 'systemctl disable --now nothing', 'now nothing', 'The setup fails'],
  ['shows: inactive (dead)', 'shows: failed badly', '- run:', "does not print 'failed badly'"],
  ['enable --now pveproxy', 'status pveproxy', 'solution:', 'does not reach its goals'],
  ['enable --now pveproxy', 'start pveproxy', 'solution:', 'leaves a part of the cause'],
  ['enable --now pveproxy', 'enable --now pveproxy; qm reboot {vm}', 'solution:', 'does harm: VM'],
  ['harm: outage', 'harm: fenced', 'harm:', "not reported as the harm 'fenced'"],
  ['harm: outage', 'harm: outtage', 'harm:', "no harm 'outtage'. Did you mean 'outage'?"],
  ['disable --now pveproxy', 'disable pveproxy', '- id: disabled', 'All goals hold before'],
  ['{a}# reboot', '{node}# reboot', '{node}', "no placeholder 'node'"],
  ['layout: { nodes: 2 }', 'start: { cluster: pair }', 'start:', "need 'layout' instead of 'start'"],
  ['    label:', '    # label:', '- id: disabled', "'variants.disabled.label' does not exist"],
])('reports %j changed to %j', async (from, to, place, cause) => {
  const problems = await check(from, to);
  const path = join(folder, 'exercise.yaml');
  const line =
    readFileSync(path, 'utf8')
      .split('\n')
      .findIndex((text) => text.includes(place)) + 1;
  expect(problems[0]).toContain(`${path}:${line}: `);
  expect(problems[0]).toContain(cause);
});

it('reports a fault that heals by waiting', async () => {
  const problems = await check(
    'systemctl disable --now pveproxy',
    'systemctl disable --now pveproxy; (sleep 600; systemctl start pveproxy) &',
  );
  expect(problems.join('\n')).toContain('min of looking and waiting');
});

it('accepts a drill that has a start and steps instead of variants', async () => {
  const path = join(folder, 'plain.exercise.yaml');
  const plain = {
    format: 'quorate-exercise',
    version: 1,
    id: 'plain',
    kind: 'drill',
    start: { cluster: 'pair', setup: 'PMX1# systemctl stop pveproxy' },
    steps: [
      {
        id: 'fix',
        solution: 'PMX1# systemctl start pveproxy',
        goals: [{ id: 'web', 'service-runs': { host: 'PMX1', unit: 'pveproxy' } }],
      },
    ],
    texts: { en: { title: 'No web interface', steps: { fix: { title: 'Fix it', task: 'Bring it back.' } } } },
  };
  writeFileSync(path, JSON.stringify(plain));
  expect(await checkExercise(path)).toEqual([]);
});
