/**
 * Benchmarks "My cluster", the tool that analyses command output pasted from a real cluster: the time to parse large
 * inputs, and the time and memory of its command-line version, `inspect`.
 */
import { spawnSync } from 'node:child_process';
import { parsePaste } from '#my-cluster/parse/parse.ts';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import manifest from '../../package.json' with { type: 'json' };
import { repetitions, scaled } from './effort.ts';
import { largePaste } from './large-paste.ts';
import { measureCpuMs, quantile } from './measure.ts';

const NODES = ['pve1', 'pve2', 'pve3'];
const GUESTS = scaled(30, 1);
/**
 * A module preloaded into the `inspect` process. It records resource usage at exit, and when the verdict on the
 * cluster's current state is printed (the first line that follows an empty line).
 */
const PRINT_USAGE = `data:text/javascript,${encodeURIComponent(`
  const { log } = console;
  let previous, atVerdict;
  console.log = (line) => {
    if (previous === '') atVerdict ??= process.resourceUsage();
    previous = line;
    log(line);
  };
  process.on('exit', () => console.error(JSON.stringify([atVerdict, process.resourceUsage()])));
`)}`;

const FILLERS = {
  output: EXAMPLE,
  log: 'Mar 02 09:00:01 pve1 corosync[1234]:   [KNET  ] host: host: 2 has no active links\n',
  longLines: `root@${'a:1 '.repeat(500)}\n`,
};

function parseMs(filler: string, megabytes: number): number {
  const text = filler.repeat(scaled(Math.floor((megabytes * 1e6) / filler.length), 1));
  return Math.round(
    quantile(
      Array.from({ length: repetitions(3) }, () => measureCpuMs(() => parsePaste(text))),
      0.5,
    ),
  );
}

/**
 * Generates pasted output for three nodes with two links, where every guest is under HA and replicated to both other
 * nodes.
 */
function threeNodes(): string {
  const nodes = NODES.map(
    (name, at) =>
      `node { name: ${name} nodeid: ${at + 1} ring0_addr: 10.0.0.${at + 1} ring1_addr: 10.0.1.${at + 1} }`,
  );
  const guests = Array.from({ length: GUESTS }, (_, at) => {
    const home = NODES[at % NODES.length];
    const jobs = NODES.filter((node) => node !== home).map(
      (node, job) => `local: ${100 + at}-${job}\n\ttarget ${node}`,
    );
    return [`service vm:${100 + at} (${home}, started)`, ...jobs];
  });
  return [...nodes, ...guests.flat()].join('\n');
}

/**
 * Runs `inspect` on `input` and returns its CPU time and peak resident memory, including Node itself and the loading
 * of the sources.
 */
function measureReport(input: string) {
  const { status, stderr } = spawnSync(
    process.execPath,
    ['--import', PRINT_USAGE, ...manifest.scripts.inspect.split(' ').slice(1), '-'],
    { input, encoding: 'utf8', stdio: ['pipe', 'ignore', 'pipe'] },
  );
  if (status !== 0) throw new Error(stderr);
  const [atVerdict, atExit]: [NodeJS.ResourceUsage, NodeJS.ResourceUsage] = JSON.parse(
    stderr.trim().split('\n').at(-1) ?? '',
  );
  const seconds = (usage: NodeJS.ResourceUsage) => (usage.userCPUTime + usage.systemCPUTime) / 1e6;
  return {
    presentVerdictSeconds: seconds(atVerdict),
    reportSeconds: seconds(atExit),
    reportMegabytes: Math.round((atExit.maxRSS * 1024) / 1e6),
  };
}

export function measureInspect() {
  return {
    parseMs: Object.fromEntries(
      Object.entries(FILLERS).map(([name, filler]) => [
        name,
        { oneMegabyte: parseMs(filler, 1), fiveMegabytes: parseMs(filler, 5) },
      ]),
    ),
    ...measureReport(threeNodes()),
    large: measureReport(largePaste()),
  };
}
