import { describe, expect, it } from 'vitest';
import { judgeLab } from '#my-cluster/lab-check/judge.ts';
import { storedResult } from '#my-cluster/lab-check/result.ts';
import { DUAL_NODE_ID } from '#site/exercises/catalog.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { stepPaths } from '#site/labs/step-paths.ts';
import { resultText } from '#widgets/activities/lab-check/LabCheck.tsx';
import { labCheckTexts, lookForText } from '#widgets/activities/lab-check/texts.ts';
import { build, collect, exercise } from '../../my-cluster/lab-check/builds.ts';
import { importOrThrow } from '../../my-cluster/support.ts';

const text = labCheckTexts('en');

function resultOf(output: string) {
  const part = judgeLab({ exercise, inventory: importOrThrow(output).inventory });
  if (part.kind === 'error') throw new Error(part.message);
  return storedResult(part.tasks, 0);
}

describe('the summary of a complete build', () => {
  const output = collect(build('ha'));

  it('says that all is met, and what is left to check by hand', () => {
    const result = resultOf(output);
    expect(resultText(text, result)).toBe(
      'Your build meets all 15 goals that the output can show. Goals left to check by hand, as described below: 1.',
    );
    expect(result.byHand.map((goal) => lookForText(text, goal))).toEqual([
      expect.stringContaining('journalctl -u pve-ha-crm'),
    ]);
  });

  it('does not say so when output is missing', () => {
    const sections = output.split(/^(?=root@\S+:~# )/m);
    const result = resultOf(
      sections.filter((each) => !each.startsWith('root@PMX2:~# pvesm status')).join(''),
    );
    expect(resultText(text, result)).toMatch(/meets 14 of the 15 goals.*Missing from your output: 1\./);
  });
});

it('has a click path for every task but the QDevice and the failover', async () => {
  const paths = await stepPaths(await loadExercise(DUAL_NODE_ID, 'de'), 'de');
  const typed = Object.keys(paths).filter((id) => paths[id].every(({ command }) => command !== undefined));
  expect(typed).toEqual(['qdevice', 'failover']);
  expect(paths.pools.map(({ crumbs }) => crumbs[0].label)).toEqual(['PMX1', 'PMX2']);
});
