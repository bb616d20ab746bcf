/** Shows that the matrix notices when a guide for an outage loses one of its safeguards. */
import { describe, expect, it } from 'vitest';
import { leadsOn } from '#course/how-to/guide.ts';
import { probesOf } from '#course/how-to/outline.ts';
import { runVariant } from '#course/how-to/run-variant.ts';
import { loadGuide, runContext } from '#site/how-to/files.ts';
import { guideIds, playMistakes, playVariant } from '#tools/exercise/matrix.ts';

/** The guide without the elements of one kind that have this condition, step or key. */
function without(id: string, safeguard: string) {
  const strip = (instructions) =>
    instructions
      .filter((one) => `${one.kind} ${one.condition ?? one.step ?? one.key}` !== safeguard)
      .map((one) => (one.body ? { ...one, body: strip(one.body) } : one));
  const guide = loadGuide(id);
  return { ...guide, instructions: strip(guide.instructions) };
}

it('only the first-aid page has links for its steps', () => {
  expect(guideIds().filter((id) => leadsOn(loadGuide(id)))).toEqual(['node-down']);
});

it('no guide excuses a guest that runs twice', () => {
  const parts = guideIds()
    .map((id) => loadGuide(id))
    .flatMap(({ guide, variants = [] }) => [guide, ...variants]);
  expect(parts.flatMap(({ unavoidable = [] }) => unavoidable)).not.toContain('ran-twice');
});

describe('a reader who takes a running node for dead', () => {
  it.each(['isolated', 'isolated-pair'])('starts a guest twice on %s, unless the power is cut', (variant) => {
    const guide = loadGuide('node-down');
    const result = playVariant(guide, variant);
    expect(playMistakes(guide, variant, result)).toEqual([]);
    expect(playMistakes(without('node-down', 'play cut-power'), variant, result)).toContainEqual(
      expect.stringContaining("power=off: Harm 'ran-twice'"),
    );
  });
});

describe('a reader who comes from "A node is down"', () => {
  it.each([
    ['start-without-quorum', ['qdevice', 'check:missing-node-answer', 'check:every-missing-node']],
    ['start-from-replica', ['check:failed-node-off', 'ha-hold', 'check:guest-place', 'size', 'replicas']],
  ])('brings along the answer to every check of %s but %j', (id, open) => {
    const own = probesOf(loadGuide(id)).filter(({ key, from }) => !from?.length && !key.includes('verify'));
    expect(own.map(({ key }) => key)).toEqual(open);
  });

  it.each([
    ['has-quorum', '!still-blocked'],
    ['no-corosync', '!still-blocked'],
    ['broken-links', 'unconfirmed'],
  ])('is stopped before the override on %s, although those answers are out of date', (id, stop) => {
    const guide = loadGuide('start-without-quorum');
    const carried = {
      'check:running-node-quorum': 'pass',
      'qdevice-back': 'no',
      'check:missing-node-answer': 'pass',
    };
    const variant = { ...guide.variants.find((one) => one.id === id), follow: [], carried };
    expect(runVariant(guide, variant, runContext())).toMatchObject({ stoppedBy: stop, problems: [] });
  });
});

describe('without its safeguard', () => {
  it.each([
    ['node-down', 'out-of-reach', 'play cut-power', /Harm 'ran-twice'/],
    ['node-down', 'pair', 'step step:override-quorum', /dead end|Timed out/],
    ['node-down', 'qdevice-returns', 'play revive', /dead end|Timed out/],
    ['node-down', 'qdevice-stays-down', 'if vote-removed', /Harm 'dead-vote'/],
    ['start-without-quorum', 'qdevice-returns', 'play revive', /Timed out|exited/],
    ['start-without-quorum', 'pair-qdevice', 'play override', /Timed out|exited/],
    ['start-without-quorum', 'node-came-back', 'stop !still-blocked', /Harm '/],
    ['start-from-replica', 'node-outside', 'stop cut-off', /Harm 'ran-twice'/],
    ['start-from-replica', 'scratch-disk', 'play forget', /Timed out/],
    ['rejoin-node', 'pair-qdevice', 'if differs', /Timed out.*one working cluster/],
    ['rejoin-node', 'pair-qdevice', 'if has-qdevice', /Harm 'dead-vote'/],
    ['rejoin-node', 'failed-over', 'if managed', /@unreplicated/],
    ['rejoin-node', 'failed-over', 'if moved', /@unreplicated/],
    ['rejoin-node', 'broken-everywhere', 'play publish', /Timed out.*identical/],
    ['rejoin-node', 'broken-everywhere', 'if wrong-file !any-quorate', /Timed out/],
    ['rejoin-node', 'no-status', 'play status-daemon', /Timed out.*pvestatd/],
    ['rejoin-node', 'lan-lost', 'if lan-down', /Timed out/],
    ['rejoin-node', 'lan-lost-after-failover', 'if member', /@unreplicated/],
    ['node-down', 'lan-lost', 'if member', /Timed out/],
    ['node-down', 'stopped-guest', 'play start-guest', /Timed out/],
    ['node-down', 'ha-services-off', 'if ha-off', /dead end/],
    ['remove-dead-node', 'former-ha', 'if leftover', /Timed out.*manager_status/],
  ])('%s fails on %s without "%s"', (id, variant, safeguard, damage) => {
    expect(playVariant(without(id, safeguard), variant).problems.join('\n')).toMatch(damage);
  });
});

it('a broken shared corosync.conf does not make the reader restart Corosync on a node with quorum', () => {
  const failOnRestart = (step) => ({
    ...step,
    solution: step.solution.replace('{all}# systemctl restart corosync', '$& && false'),
  });
  const guide = loadGuide('rejoin-node');
  const watched = { ...guide, guide: { ...guide.guide, steps: guide.guide.steps.map(failOnRestart) } };
  expect(playVariant(watched, 'broken-shared-file').problems).toEqual([]);
  expect(playVariant(watched, 'broken-everywhere').problems.join()).toContain('&& false');
});

it('the matrix reports a verdict that the simulator contradicts', () => {
  const guide = loadGuide('node-down');
  const { verdicts } = guide.guide;
  const hasty = { ...verdicts, wait: { ...verdicts.wait, script: '@ advance 30s' } };
  const { problems } = playVariant({ ...guide, guide: { ...guide.guide, verdicts: hasty } }, 'pair-qdevice');
  expect(problems).toEqual([expect.stringContaining("The verdict 'wait' is wrong")]);
});
