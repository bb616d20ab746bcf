/** `ceph osd ok-to-stop` and `ceph osd safe-to-destroy`. */
import { groupStates } from '#simulator/ceph/groups.ts';
import { type DestroyVerdict, destroyVerdict, stopReport } from '#simulator/ceph/safety.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import type { Process } from '../../types.ts';
import { parseOsdIds } from './osd-ids.ts';

const EXIT_CODES = { EAGAIN: 11, EBUSY: 16, EINVAL: 22 } as const;

function refuse({ err }: Process, code: keyof typeof EXIT_CODES, text: string): number {
  err(`Error ${code}: ${text}\n`);
  return EXIT_CODES[code];
}

const unknownText = (count: number) => `${count} pgs have unknown state; cannot draw any conclusions`;

function okToStop(process: Process, cluster: CephCluster, osds: readonly number[]): number {
  const report = stopReport(cluster, osds);
  const notOk = new Set([...report.alreadyInactive, ...report.becomeInactive]).size;
  const lists = Object.entries({
    unknown_pgs: report.unknown,
    bad_already_inactive: report.alreadyInactive,
    bad_become_inactive: report.becomeInactive,
    ok_become_degraded: report.becomeDegraded,
    ok_become_more_degraded: report.becomeMoreDegraded,
  }).filter(([, groups]) => groups.length > 0);
  const answer = {
    ok_to_stop: notOk === 0 && report.unknown.length === 0,
    osds,
    num_ok_pgs: report.becomeDegraded.length + report.becomeMoreDegraded.length,
    num_not_ok_pgs: notOk,
    ...Object.fromEntries(lists.map(([name, groups]) => [name, groups.map(({ id }) => id)])),
  };
  process.out(`${JSON.stringify(answer)}\n`);
  if (report.unknown.length > 0) return refuse(process, 'EAGAIN', unknownText(report.unknown.length));
  if (notOk === 0) return 0;
  return refuse(
    process,
    'EBUSY',
    `unsafe to stop osd(s) at this time (${notOk} PGs are or would become offline)`,
  );
}

function safeToDestroy(process: Process, cluster: CephCluster, osds: readonly number[]): number {
  const unknown = groupStates(cluster).filter(({ record }) => record === undefined).length;
  if (unknown > 0) return refuse(process, 'EAGAIN', unknownText(unknown));
  const results = osds.map((id) => ({ id, ...destroyVerdict(cluster, id) }));
  const mapped = results.reduce((sum, { mappedGroups }) => sum + mappedGroups, 0);
  const sentence = (wanted: DestroyVerdict, text: string) => {
    const ids = results.filter(({ verdict }) => verdict === wanted).map(({ id }) => id);
    return ids.length > 0 ? `OSD(s) ${ids} ${text}` : '';
  };
  const text = [
    sentence('safe', 'are safe to destroy without reducing data durability. '),
    sentence('mapped', `have ${mapped} pgs currently mapped to them. `),
    sentence(
      'unreported',
      'have no reported stats, and not all PGs are active+clean; we cannot draw any conclusions. ',
    ),
    sentence(
      'storing',
      "last reported they still store some PG data, and not all PGs are active+clean; we cannot be sure they aren't still needed.",
    ),
  ].join('');
  if (results.every(({ verdict }) => verdict === 'safe')) {
    process.err(`${text.trimEnd()}\n`);
    return 0;
  }
  const isBusy = results.some(({ verdict }) => verdict === 'mapped' || verdict === 'storing');
  return refuse(process, isBusy ? 'EBUSY' : 'EAGAIN', text);
}

const CHECKS = {
  'ok-to-stop': {
    run: okToStop,
    usage:
      '<ids>... [<max:int>] :  check whether osd(s) can be safely stopped without reducing immediate data availability',
  },
  'safe-to-destroy': {
    run: safeToDestroy,
    usage: '<ids>... :  check whether osd(s) can be safely destroyed without reducing data durability',
  },
} as const;

/** Runs one of the two checks on the OSDs named in the arguments. Returns the exit code. */
export function checkOsds(
  process: Process,
  cluster: CephCluster,
  name: keyof typeof CHECKS,
  words: readonly string[],
): number {
  const { run, usage } = CHECKS[name];
  if (words.length === 0) {
    process.err(`Invalid command: saw 0 of ids(<string>)..., expected at least 1\nosd ${name} ${usage}\n`);
    return refuse(process, 'EINVAL', 'invalid command');
  }
  const ids = parseOsdIds(cluster, words);
  if (typeof ids === 'string') {
    return refuse(
      process,
      'EINVAL',
      `Expected option value to be integer, got '${ids}'invalid osd id '${ids}'`,
    );
  }
  return run(
    process,
    cluster,
    [...new Set(ids)].sort((a, b) => a - b),
  );
}
