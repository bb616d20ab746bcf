/**
 * Quiz question templates on votes, migration, replication and cluster sizing. `slip` is the result of a typical
 * mistake.
 */
import { NEARFULL } from '#simulator/ceph/fill-limits.ts';
import { LOCK_LIFETIME_S } from '#simulator/ha/types.ts';
import { majorityOf } from '#simulator/quorum/votequorum.ts';
import { FAILOVER_SECONDS } from '../../models/cluster/failover-seconds.ts';
import { copyLimitS } from '../../models/cluster/precopy.ts';
import { template } from '../template.ts';
import { clockTime, round } from './numbers.ts';

export const clusterTemplates = {
  'outage-data-loss': template(6, (pick) => {
    const copied = pick([490, 555, 630, 800, 860, 925]);
    const answer = pick([7, 9, 11, 13, 14, 17]);
    const downtime = pick([3, 4, 5]);
    const times = {
      copied: clockTime(copied),
      failed: clockTime(copied + answer),
      back: clockTime(copied + answer + downtime),
    };
    return { ...times, answer, downtime, total: answer + downtime };
  }),
  'quorum-size': template(4, (pick) => {
    const nodes = pick([6, 8, 10, 12]);
    return { nodes, half: nodes / 2, answer: majorityOf(nodes) };
  }),
  'failures-tolerated': template(4, (pick) => {
    const nodes = pick([6, 8, 10, 14]);
    return { nodes, half: nodes / 2, quorum: majorityOf(nodes), answer: nodes - majorityOf(nodes) };
  }),
  'qdevice-votes': template(3, (pick) => {
    const nodes = pick([4, 6, 8]);
    return { nodes, votes: nodes + 1, quorum: majorityOf(nodes + 1), half: nodes / 2, lms: 2 * nodes - 1 };
  }),
  'pre-copy': template(6, (pick) => {
    const ram = pick([24, 32, 48, 64, 96, 128]);
    const bandwidth = pick([1.1, 2.5]);
    const dirty = pick([0.3, 0.5, 0.7]);
    const seconds = copyLimitS({ ramGiB: ram, bandwidthGiBPerS: bandwidth, dirtyGiBPerS: dirty });
    return { ram, bandwidth, dirty, answer: round(seconds, 1), slip: round(ram / bandwidth, 1) };
  }),
  'migration-bandwidth': template(6, (pick) => {
    const seconds = pick([20, 40]);
    const ram = pick([24, 32, 48, 56, 64, 80]);
    const dirty = pick([0.3, 0.4, 0.6]);
    return { ram, seconds, dirty, answer: round(ram / seconds + dirty, 2), slip: ram / seconds };
  }),
  'first-copy': template(6, (pick) => {
    const size = pick([150, 240, 300, 450, 600, 900]);
    const rate = pick([1, 2.5]);
    return { size, rate, answer: round((size * 8) / rate / 60, 1), slip: round(size / rate / 60, 2) };
  }),
  'worst-loss': template(6, (pick) => {
    const interval = pick([2, 3, 6, 12, 20, 30]);
    const transfer = pick([45, 75, 90]);
    return { interval, transfer, answer: interval + transfer / 60, mean: interval / 2 + transfer / 60 };
  }),
  'longest-interval': template(6, (pick) => {
    const rpo = pick([8, 12, 14, 18, 24, 32]);
    const transfer = pick([2, 3]);
    return { rpo, transfer, answer: rpo - transfer };
  }),
  'failed-runs': template(6, (pick) => {
    const success = pick([510, 600, 675, 795, 870, 960]);
    const failure = success + 15;
    const answer = pick([33, 36, 38, 40, 42, 44]);
    const times = {
      success: clockTime(success),
      failure: clockTime(failure),
      crash: clockTime(success + answer),
    };
    return { ...times, answer, slip: answer - 15 };
  }),
  'ram-reserve': template(6, (pick) => {
    const nodes = pick([3, 4, 5]);
    const ram = pick([96, 120, 180, 240, 360, 480]);
    return { nodes, ram, left: nodes - 1, answer: (nodes - 1) * ram, slip: nodes * ram };
  }),
  'watchdog-overlap': template(6, (pick) => {
    const watchdog = pick([135, 150, 165, 200, 210, 225]);
    return { watchdog, lock: LOCK_LIFETIME_S, answer: watchdog - LOCK_LIFETIME_S };
  }),
  'service-downtime': template(6, (pick) => {
    const boot = pick([25, 30, 45, 55, 60, 75]);
    const recovery = pick([20, 35, 90]);
    const failover = FAILOVER_SECONDS.master;
    return { boot, recovery, failover, answer: failover + boot + recovery, slip: failover + boot };
  }),
  heartbeat: template(6, (pick) => {
    const failed = pick([410, 535, 620, 745, 780, 815]);
    const downtime = pick([163, 171, 178, 214, 222, 231]);
    const loss = pick([48, 85, 126, 195, 247, 288]);
    return { failed, back: failed + downtime, replica: failed - loss, downtime, loss, gap: downtime + loss };
  }),
  'ceph-capacity': template(6, (pick) => {
    const nodes = pick([4, 5]);
    const disks = pick([3, 6, 9]);
    const size = pick([1.92, 7.68, 4, 8, 1.6, 6.4]);
    const raw = nodes * disks * size;
    return { nodes, disks, size, raw: round(raw, 2), usable: round(raw / 3, 2), half: round(raw / 2, 2) };
  }),
  'ceph-warning': template(6, (pick) => {
    const raw = pick([36, 60, 72, 96, 120, 180]);
    return { raw, usable: raw / 3, warning: round((NEARFULL * raw) / 3, 1) };
  }),
  'dual-node-capacity': template(6, (pick) => {
    const disks = pick([6, 8]);
    const size = pick([1.92, 7.68, 4, 8, 1.6, 6.4]);
    return { disks, size, answer: round((disks * size) / 2, 2), slip: round(disks * size, 2) };
  }),
};
