/** "My cluster": parsing large pastes, and time and memory of a whole `inspect` process. */
import { spawnSync } from 'node:child_process';
import manifest from '../../package.json' with { type: 'json' };
import { parsePaste } from '../../src/course/inspect/parse/parse.ts';
import { EXAMPLE } from '../../src/widgets/activities/my-cluster/example.ts';
import { computed, quantile } from './measure.ts';

const NODES = ['pve1', 'pve2', 'pve3'];
const GUESTS = 30;
const PRINT_USAGE = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`;

const FILLERS = {
  output: EXAMPLE,
  log: 'Mar 02 09:00:01 pve1 corosync[1234]:   [KNET  ] host: host: 2 has no active links\n',
  longLines: `root@${'a:1 '.repeat(500)}\n`,
};

function parseMs(filler: string, megabytes: number): number {
  const text = filler.repeat(Math.floor((megabytes * 1e6) / filler.length));
  return Math.round(
    quantile(
      [1, 2, 3].map(() => computed(() => parsePaste(text))),
      0.5,
    ),
  );
}

/** Two links, and every guest under HA and replicated to both other nodes. */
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

export function measureInspect() {
  const { status, stderr } = spawnSync(
    process.execPath,
    ['--import', PRINT_USAGE, ...manifest.scripts.inspect.split(' ').slice(1), '-'],
    { input: threeNodes(), encoding: 'utf8' },
  );
  if (status !== 0) throw new Error(stderr);
  const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trim().split('\n').at(-1) ?? '');
  return {
    parseMs: Object.fromEntries(
      Object.entries(FILLERS).map(([name, filler]) => [
        name,
        { oneMegabyte: parseMs(filler, 1), fiveMegabytes: parseMs(filler, 5) },
      ]),
    ),
    /** CPU time and peak resident memory, including Node itself and the loading of the sources. */
    reportSeconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6,
    reportMegabytes: Math.round((usage.maxRSS * 1024) / 1e6),
  };
}
