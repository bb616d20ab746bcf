/** Brings a simulated cluster into the state in which a chain of recordings begins. */
import type { World } from '#course/exercise/exercise.ts';
import { readYaml } from '#course/exercise/read.ts';
import { openCluster } from '#course/how-to/clusters.ts';
import type { MatrixCluster, Variant } from '#course/how-to/schema.ts';
import { specOf } from '#shell/on-demand.ts';
import { localJobs } from '#simulator/replication/due.ts';
import type { ClusterSpec, HostSpec } from '#simulator/scenario.ts';
import { labNode, labWitness } from '#simulator/scenarios/lab-world.ts';
import { runContext } from '#site/how-to/files.ts';
import { PveLab } from './lab.ts';
import { commandsOf, type PveEntry, type PveRecording } from './read.ts';

/** The longest replication schedule of the matrix. The clocks agree modulo this. */
const SCHEDULE_MS = 900_000;
/** The time in which a waiting CRM takes over a lock that was released. */
const TAKEOVER_MS = 20_000;
const FOURTH_NETWORK = { name: 'replication', label: 'Replication', prefixLength: 24, nic: 'eno4' };

function startOf({ start, cluster = 'empty-pair' }: PveRecording): MatrixCluster['start'] {
  if (start === 'fresh') return { cluster };
  const found = runContext().matrix.find(({ id }) => id === start);
  if (!found) throw new RangeError(`The matrix has no cluster '${start}'.`);
  return found.start;
}

function hostNamed(name: string): HostSpec {
  return name === labWitness().name ? labWitness() : labNode(Number(name.at(-1)));
}

/** Adds the machines that the entries use, and a fourth network card if they name it. */
function withMachines(spec: ClusterSpec, entries: readonly PveEntry[]): ClusterSpec {
  const installed = entries.flatMap(
    (one) => (one.kind === 'action' && /^reinstall (\w+)/.exec(one.text)?.[1]) || [],
  );
  const typed = entries.flatMap((one) => (one.kind === 'setup' ? one : commandsOf(one)));
  const added = [...new Set([...installed, ...typed.map(({ host }) => host)])]
    .filter((name) => !spec.hosts.some((host) => host.name === name))
    .sort()
    .map((name) => ({ ...hostNamed(name), isOff: installed.includes(name) }));
  const hosts = [...spec.hosts, ...added];
  if (!typed.some(({ command }) => command.includes(FOURTH_NETWORK.nic))) return { ...spec, hosts };
  const withCard = (host: HostSpec): HostSpec =>
    host.role === 'pve'
      ? { ...host, addresses: { ...host.addresses, [FOURTH_NETWORK.name]: `10.10.30.1${host.name.at(-1)}` } }
      : host;
  return { ...spec, networks: [...spec.networks, FOURTH_NETWORK], hosts: hosts.map(withCard) };
}

function handOverMaster(lab: PveLab, master: string): void {
  const others = Object.keys(lab.world.ha.hosts).filter((host) => host !== master);
  if (!others.some((host) => lab.world.ha.hosts[host]?.crm?.state.status === 'master')) return;
  for (const host of others.toReversed()) lab.run(host, 'systemctl stop pve-ha-crm');
  lab.wait(TAKEOVER_MS);
  for (const host of others) lab.run(host, 'systemctl start pve-ha-crm');
  lab.wait(TAKEOVER_MS);
}

/** The real QDevice was set up from the first node, which has been able to log in there since. */
function trustQdevice(lab: PveLab, { cluster, hosts: [first] }: ClusterSpec): void {
  if (cluster?.device && first) lab.run(first.name, `ssh-copy-id ${cluster.device.host}`);
}

/** The cluster at each full minute of one round of the schedules, by its description. */
const prepared = new Map<string, World[]>();

/** The time in which all jobs of a start run once. */
const JOBS_MS = 20_000;

/** Returns the cluster at second 0 of a chain's first recording. As on the real nodes, every job has just run. */
export function openLab(first: PveRecording, entries: readonly PveEntry[]): PveLab {
  const start = startOf(first);
  const spec = withMachines(specOf(start.cluster), entries);
  const key = JSON.stringify([start, spec, first.layout, first.master]);
  const minutes = prepared.get(key) ?? [];
  prepared.set(key, minutes);
  if (minutes[0] === undefined) {
    const layout: Variant['layout'] = Object(readYaml(first.layout ?? '{}').data);
    const lab = new PveLab(openCluster({ ...start, cluster: spec }, layout).world, spec);
    trustQdevice(lab, spec);
    if (first.master) handOverMaster(lab, first.master);
    minutes[0] = lab.world;
  }
  const { startEpochMs, nowMs } = minutes[0].kernel;
  const beganMs = first.beganMs ?? startEpochMs + nowMs + JOBS_MS;
  const untilJobsMs =
    (((beganMs - JOBS_MS - startEpochMs - nowMs) % SCHEDULE_MS) + SCHEDULE_MS) % SCHEDULE_MS;
  for (let last = minutes.at(-1); last && minutes.length * 60_000 <= untilJobsMs; last = minutes.at(-1)) {
    const next = new PveLab(last, spec);
    next.wait(60_000);
    minutes.push(next.world);
  }
  const lab = new PveLab(minutes[Math.floor(untilJobsMs / 60_000)] ?? minutes[0], spec);
  lab.waitUntil(nowMs + untilJobsMs);
  for (const host of Object.keys(lab.world.replication)) {
    for (const { job } of localJobs(lab.world, host)) lab.run(host, `pvesr run --id ${job.id}`);
  }
  lab.waitUntil(nowMs + untilJobsMs + JOBS_MS);
  return lab;
}
