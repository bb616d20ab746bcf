/**
 * Candidate goals: checks whose result may differ between two Worlds. A `Survey` lists the names available as their
 * arguments.
 */
import { clusterGuests } from '#simulator/guests/config.ts';
import type { WrittenCheck } from '../exercise/check.ts';
import type { World } from '../exercise/exercise.ts';
import { isUp } from '../exercise/facts/cluster.ts';

export interface Candidate {
  readonly name: string;
  readonly args: Readonly<Record<string, unknown>>;
  /** The results that make a sensible goal: "runs on PMX2" does, "does not run on PMX1" does not. */
  readonly as: 'true' | 'false' | 'both';
  /** The check's subject, followed by the subjects whose change already implies it. Each subject gets one goal. */
  readonly subjects: readonly string[];
  /** For a symptom, which also ends when its subject is deleted: the check that the subject exists. */
  readonly subjectExists?: WrittenCheck;
}

export function candidate(
  name: string,
  args: Candidate['args'],
  as: Candidate['as'],
  ...subjects: readonly string[]
): Candidate {
  return { name, args, as, subjects };
}

/** Makes the candidate a symptom, whose absence is a goal only together with `subjectExists`. */
export function symptom(subjectExists: WrittenCheck, ...rest: Parameters<typeof candidate>): Candidate {
  return { ...candidate(...rest), subjectExists };
}

export interface Survey {
  readonly before: World;
  readonly after: World;
  readonly hosts: readonly string[];
  /** Hosts that are up in both Worlds. On other hosts, nearly every check changes with the power state. */
  readonly steadyHosts: readonly string[];
  /** The `steadyHosts` that are Proxmox VE nodes. */
  readonly steadyNodes: readonly string[];
  readonly nodes: readonly string[];
  /** The guests of both Worlds as service ids, such as `vm:100`. */
  readonly guests: readonly string[];
  /** The exercise's scripts. Names that occur in them are more likely to be relevant. */
  readonly script: string;
  readonly words: ReadonlySet<string>;
}

export const distinct = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];

export function surveyOf(before: World, after: World, script: string): Survey {
  const hosts = Object.keys(after.hardware.hosts);
  const isNode = (host: string) => after.hardware.hosts[host]?.role === 'pve';
  const steadyHosts = hosts.filter((host) => isUp(before, host) && isUp(after, host));
  const guests = [before, after]
    .flatMap((world) => hosts.flatMap((host) => clusterGuests(world, host)))
    .map(({ type, vmid }) => `${type === 'lxc' ? 'ct' : 'vm'}:${vmid}`);
  return {
    before,
    after,
    hosts,
    steadyHosts,
    script,
    nodes: hosts.filter(isNode),
    steadyNodes: steadyHosts.filter(isNode),
    guests: distinct(guests).toSorted((one, other) => one.slice(3).localeCompare(other.slice(3))),
    words: new Set(script.split(/[\s'"<>|;&=@]+/).filter(Boolean)),
  };
}
