import { describe, expect, it } from 'vitest';
import { BOOT_SECONDS, HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { failureAnswerOf, writeAnswerOf } from '#widgets/explorables/cluster/ceph/guess.ts';
import * as ceph from '#widgets/explorables/cluster/ceph/settings.ts';
import {
  answerOf as failoverAnswerOf,
  sliderTimeAfterFailure,
} from '#widgets/explorables/cluster/failover/guess.ts';
import * as failover from '#widgets/explorables/cluster/failover/settings.ts';
import { answerOf as migrationAnswerOf } from '#widgets/explorables/cluster/migration/model.ts';
import * as migration from '#widgets/explorables/cluster/migration/settings.ts';
import { answerOf, isOffTrack } from '#widgets/explorables/cluster/quorum/guess.ts';
import { outcomeOf, withChanges } from '#widgets/explorables/cluster/quorum/model.ts';
import { codecFor, TOPICS } from '#widgets/explorables/cluster/quorum/settings.ts';
import {
  answerOf as replicationAnswerOf,
  simulateHour,
} from '#widgets/explorables/cluster/replication/model.ts';
import * as replication from '#widgets/explorables/cluster/replication/settings.ts';

describe('the quorum explorer', () => {
  it.each(['majority', 'qdevice', 'override', 'files'] as const)(
    '%s opens healthy and without an answer',
    (topic) => {
      const { opening, encode, decode } = codecFor(topic);
      expect(outcomeOf(opening).nodes.filter(({ tone }) => tone !== 'healthy')).toEqual([]);
      expect(answerOf(topic, opening, 1)).toBeUndefined();
      expect(decode(encode(opening))).toEqual(opening);
    },
  );

  it('blocks both halves of four nodes, and gives no answer for another cut', () => {
    const cut = (cuts: number[]) => answerOf('majority', withChanges(TOPICS.majority.opening, { cuts }));
    expect(cut([2])).toBe('neither');
    expect(cut([1])).toBeUndefined();
  });

  it('asks for a reset only after another cut than the one in the question', () => {
    const cut = (cuts: number[]) => isOffTrack('majority', withChanges(TOPICS.majority.opening, { cuts }));
    expect([[], [2], [1], [1, 2]].map(cut)).toEqual([false, false, true, true]);
  });

  it('gives the vote of the QDevice to PMX1', () => {
    expect(answerOf('qdevice', withChanges(TOPICS.qdevice.opening, { cuts: [1] }))).toBe('first');
  });

  it('answers only once both nodes have forced quorum', () => {
    const split = withChanges(TOPICS.override.opening, { cuts: [1] });
    expect(answerOf('override', withChanges(split, { forced: [1] }))).toBeUndefined();
    expect(answerOf('override', withChanges(split, { forced: [1, 2] }))).toBe('both');
  });

  it('rejects an edit on an isolated node', () => {
    const split = withChanges(TOPICS.files.opening, { cuts: [2] });
    expect(answerOf('files', split)).toBeUndefined();
    expect(answerOf('files', split, 3)).toBe('rejected');
  });
});

it('the migration never ends at 1 Gbit/s', () => {
  const { opening } = migration.codec;
  expect(migrationAnswerOf(opening)).toBeUndefined();
  expect(migrationAnswerOf({ ...opening, network: 2.5 })).toBeUndefined();
  expect(migrationAnswerOf({ ...opening, network: 1 })).toBe('never');
});

it.each([
  ['fencing', 'oneMinute'],
  ['mttr', 'threeMinutes'],
] as const)('the failure of %s gives %s', (topic, answer) => {
  const setup = { topic, timeouts: HA_TIMEOUTS, bootS: BOOT_SECONDS };
  const { opening } = failover.codecFor(setup);
  expect(failoverAnswerOf(setup, opening)).toBeUndefined();
  expect(failoverAnswerOf(setup, { ...opening, at: sliderTimeAfterFailure(setup, opening) })).toBe(answer);
});

it('fencing gives no answer while the isolated VM still runs', () => {
  const setup = { topic: 'fencing', timeouts: HA_TIMEOUTS, bootS: BOOT_SECONDS } as const;
  expect(failoverAnswerOf(setup, { ...failover.codecFor(setup).opening, at: 64 })).toBeUndefined();
});

it('a crash during a run loses more than the interval, and half an hour after three failed runs', () => {
  expect(replicationAnswerOf(replication.codec.opening)).toBeUndefined();
  expect(replicationAnswerOf(replication.QUESTION_SETTINGS)).toBe('more');
  expect(simulateHour({ ...replication.QUESTION_SETTINGS, failures: 3 }).lostS).toBeGreaterThan(1800);
});

describe('the Ceph explorer', () => {
  it('acknowledges a write with three copies', () => {
    const { opening } = ceph.codecFor('write');
    const answers = ceph.STEPS.map((_, step) => writeAnswerOf({ ...opening, step }));
    expect(answers).toEqual([undefined, undefined, undefined, undefined, '3']);
  });

  it('stops with the second node', () => {
    const { opening } = ceph.codecFor('failure');
    const one = ceph.withEvent(opening, 'PMX3');
    expect([opening, one].map(failureAnswerOf)).toEqual([undefined, undefined]);
    expect(failureAnswerOf(ceph.withEvent(one, 'PMX2'))).toBe('stops');
  });
});
