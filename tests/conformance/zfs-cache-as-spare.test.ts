import { expect, it } from 'vitest';
import { compareScenario, replayScenario } from '#tools/conformance/zfs/replay.ts';
import { zfsRecordings } from './zfs-recordings.ts';

// zpool's in-use check missed the cache device in this recording and found it in two others. -f skips that check.
it('matches every step of the recording in which a cache device became a spare, given -f', () => {
  const recording = zfsRecordings().find(({ name }) => name === 'aux-log-cache-spare--stripe');
  if (recording === undefined) throw new Error('The recording is missing.');
  const steps = recording.steps.map((step) =>
    step.cmd === 'zpool add backup spare sdb' ? { ...step, cmd: 'zpool add -f backup spare sdb' } : step,
  );
  const result = compareScenario(recording, replayScenario({ ...recording, steps }));
  expect(result.steps.filter(({ isEqual }) => isEqual)).toHaveLength(recording.steps.length);
});
