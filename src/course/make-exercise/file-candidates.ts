/** Lines that were added to or removed from files, as checks that are tried as goals. */
import { locateGuest } from '#simulator/guests/config.ts';
import { printableText } from '#simulator/os/files/content-text.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { isMounted } from '#simulator/pmxcfs/cluster-status.ts';
import { guestOfPath } from '#simulator/pmxcfs/guests.ts';
import { fileContent } from '../exercise/checks/hosts.ts';
import { type Candidate, candidate, distinct, type Survey } from './candidate.ts';

const CLUSTER_MOUNT = '/etc/pve/';
const LINES_MAX = 3;
const LINE_LENGTH_MAX = 120;
/** Matches the configuration files in `/etc/pve` that dialogs and `qm set` change without their path being typed. */
const SETTINGS =
  /^(nodes\/[^/]+\/(qemu-server|lxc)\/\d+\.conf|(datacenter|storage|replication|ha\/\w+)\.cfg)$/;
/** Matches lines that would differ with another solution or at another time. */
const VOLATILE =
  /uuid|vmgenid|^meta:|snaptime|^lock:|^parent:|config_version|([\da-f]{2}:){5}|\d\d:\d\d:\d\d|\d{9}|`/i;

function linesOf(content: string | undefined): readonly string[] {
  const lines = printableText(content ?? '')
    .split('\n')
    .map((line) => line.trim());
  return distinct(lines).filter(
    (line) => /[\p{L}\d]/u.test(line) && line.length <= LINE_LENGTH_MAX && !VOLATILE.test(line),
  );
}

function* changesOf({ before, after, words }: Survey, host: string, path: string, isExpected: boolean) {
  const [was, is] = [before, after].map((world) => fileContent(world, host, path));
  if (was === is) return;
  // All nodes share the files of the cluster.
  const subject = `file ${path.startsWith(CLUSTER_MOUNT) ? '' : host} ${path}`;
  // If a file appears or vanishes unexpectedly, that only means that `/etc/pve` was not mounted or that a guest has
  // moved.
  if (!isExpected && (was === undefined || is === undefined)) return;
  yield candidate('file-exists', { host, path }, 'both', subject);
  if (is === undefined) return;
  const isTyped = (line: string) => Number(line.split(/[\s=]+/).some((word) => words.has(word)));
  const added = linesOf(is)
    .filter((line) => !was?.includes(line))
    .toSorted((one, other) => isTyped(other) - isTyped(one));
  const removed = linesOf(was).filter((line) => !is.includes(line));
  for (const text of added.slice(0, LINES_MAX))
    yield candidate('file-contains', { host, path, text }, 'true', `${subject} ${text}`);
  for (const text of removed.slice(0, added.length > 0 ? 0 : LINES_MAX))
    yield candidate('file-lacks', { host, path, text }, 'true', `${subject} ${text}`);
}

/**
 * Yields candidates for the files that the scripts name. Every word is tried as a path, relative to `/root` and to
 * each directory that the scripts change to.
 */
export function* namedFileCandidates(survey: Survey): Generator<Candidate> {
  const { script, words, steadyHosts } = survey;
  const visited = [...script.matchAll(/\bcd '?(\/[^\s';&]*)/g)].map(([, directory = '']) => directory);
  const paths = distinct(['/root', ...visited]).flatMap((directory) =>
    [...words].map((word) => normalise(word, directory)),
  );
  for (const host of steadyHosts)
    for (const path of distinct(paths)) yield* changesOf(survey, host, path, true);
}

function isNewGuest({ before }: Survey, host: string, path: string): boolean {
  const vmid = guestOfPath(path)?.vmid;
  return vmid !== undefined && isMounted(before, host) && !locateGuest(before, vmid);
}

export function* settingCandidates(survey: Survey): Generator<Candidate> {
  const [host] = survey.steadyNodes;
  if (host === undefined) return;
  for (const path of Object.keys(survey.after.pmxcfs.hosts[host]?.database.entries ?? {}))
    if (SETTINGS.test(path))
      yield* changesOf(survey, host, CLUSTER_MOUNT + path, isNewGuest(survey, host, path));
}
