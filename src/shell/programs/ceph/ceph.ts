/** `ceph`: shows the state of a Ceph cluster and changes its OSDs and pools. */
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { setNoout } from '#simulator/ceph/settings.ts';
import type { CephCluster, Pool } from '#simulator/ceph/types.ts';
import type { World } from '#simulator/cluster.ts';
import { Interrupted } from '../../interrupted.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { connect } from './connect.ts';
import { spaceText } from './df.ts';
import { osdDfText } from './osd-df.ts';
import { markOsds } from './osd-in-out.ts';
import { checkOsds } from './osd-safety.ts';
import { poolsText, treeText } from './osd-tables.ts';
import { applySetting } from './pool-setting.ts';
import { healthText, osdSummary, statusText } from './status.ts';

/** How long the client waits for the monitors (Ceph's `client_mount_timeout`). */
const TIMEOUT_MS = 300_000;
const EPERM = 1;
const ENOENT = 2;
const EINVAL = 22;

type Show = (world: World, cluster: CephCluster) => string;

/** Ceph's default CRUSH rule, the only one that is simulated. */
const CRUSH_RULE = {
  rule_id: 0,
  rule_name: 'replicated_rule',
  type: 1,
  steps: [
    { op: 'take', item: -1, item_name: 'default' },
    { op: 'chooseleaf_firstn', num: 0, type: 'host' },
    { op: 'emit' },
  ],
};

const VIEWS: Readonly<Record<string, Show>> = {
  '-s': statusText,
  '--status': statusText,
  status: statusText,
  health: (world, cluster) => healthText(world, cluster, false),
  'health detail': (world, cluster) => healthText(world, cluster, true),
  df: ({ kernel }, cluster) => spaceText(cluster, kernel.nowMs),
  'fs ls': (_, { fileSystems }) =>
    fileSystems.length === 0
      ? 'No filesystems enabled\n'
      : fileSystems
          .map((name) => `name: ${name}, metadata pool: ${name}_metadata, data pools: [${name}_data ]\n`)
          .join(''),
  'osd crush rule dump': () => `${JSON.stringify([CRUSH_RULE], null, 4)}\n`,
  'osd df': ({ kernel }, cluster) => osdDfText(cluster, kernel.nowMs, false),
  'osd df tree': ({ kernel }, cluster) => osdDfText(cluster, kernel.nowMs, true),
  'osd ls': (_, { osds }) => osds.map(({ id }) => `${id}\n`).join(''),
  'osd stat': (world, cluster) => `${osdSummary(world, cluster, true).join('\n')}\n`,
  'osd tree': (_, cluster) => treeText(cluster),
  'osd pool ls': (_, cluster) => poolsText(cluster, false),
  'osd pool ls detail': (_, cluster) => poolsText(cluster, true),
};

interface Action {
  readonly pattern: RegExp;
  readonly run: (process: Process, cluster: CephCluster, words: RegExpExecArray) => number;
}

function setPool(process: Process, cluster: CephCluster, words: RegExpExecArray): number {
  const { err } = process;
  const [, name = '', key = '', text = ''] = words;
  const pool = cluster.pools.find((other) => other.name === name);
  if (pool === undefined) {
    err(`Error ENOENT: unrecognized pool '${name}'\n`);
    return ENOENT;
  }
  const refusal = applySetting(process, cluster, pool, key, text);
  if (refusal) {
    err(`Error ${refusal.code}: ${refusal.text}\n`);
    return refusal.code === 'EPERM' ? EPERM : EINVAL;
  }
  err(`set pool ${pool.id} ${key} to ${Number(text)}\n`);
  return 0;
}

/** The settings that `osd pool get` supports. */
const POOL_KEYS: Readonly<Record<string, (pool: Pool) => string | number>> = {
  size: ({ size }) => size,
  min_size: ({ minSize }) => minSize,
  pg_num: ({ pgCount }) => pgCount,
  pgp_num: ({ pgCount }) => pgCount,
  crush_rule: () => 'replicated_rule',
  pg_autoscale_mode: ({ autoscale }) => autoscale,
};

function getPool({ out, err }: Process, { pools }: CephCluster, [, name, key = '']: RegExpExecArray): number {
  const pool = pools.find((other) => other.name === name);
  if (pool === undefined) {
    err(`Error ENOENT: unrecognized pool '${name}'\n`);
    return ENOENT;
  }
  const keys = Object.entries(POOL_KEYS).filter(([known]) => key === 'all' || known === key);
  out(keys.map(([known, valueIn]) => `${known}: ${valueIn(pool)}\n`).join(''));
  return 0;
}

const ACTIONS: readonly Action[] = [
  {
    pattern: new RegExp(`^osd pool get (\\S+) (${[...Object.keys(POOL_KEYS), 'all'].join('|')})$`),
    run: getPool,
  },
  {
    pattern: /^osd (set|unset) noout$/,
    run({ ctx, err }, cluster, [, verb]) {
      setNoout(ctx, cluster, verb === 'set');
      err(`noout is ${verb}\n`);
      return 0;
    },
  },
  { pattern: /^osd pool set (\S+) (size|min_size) (\d+)$/, run: setPool },
  {
    pattern: /^osd (out|in) (.+)$/,
    run: (process, cluster, [, where, ids = '']) =>
      markOsds(process, cluster, where === 'in' ? 'in' : 'out', ids.split(' ')),
  },
  {
    pattern: /^osd (ok-to-stop|safe-to-destroy)((?: [^-\s]\S*)*)$/,
    run: (process, cluster, [, verb, ids = '']) =>
      checkOsds(process, cluster, verb === 'ok-to-stop' ? verb : 'safe-to-destroy', ids.split(' ').slice(1)),
  },
];

/** Returns the handler for a command; undefined if it is unknown. */
function actionOf(command: string): ((process: Process, cluster: CephCluster) => number) | undefined {
  const view = Object.hasOwn(VIEWS, command) ? VIEWS[command] : undefined;
  if (view) {
    return ({ ctx, out }, cluster) => {
      out(view(ctx.world, cluster));
      return 0;
    };
  }
  for (const { pattern, run: act } of ACTIONS) {
    const words = pattern.exec(command);
    if (words) return (process, cluster) => act(process, cluster, words);
  }
  return undefined;
}

function* run(process: Process): ProgramRun {
  const { ctx, host, args, err } = process;
  const command = args.join(' ');
  const act = actionOf(command);
  if (act === undefined) {
    err(`ceph ${command}: not simulated yet\n`);
    return 1;
  }
  if (cephClusterOf(ctx.world, host) === undefined) {
    err(
      "Error initializing cluster client: ObjectNotFound('RADOS object not found (error calling conf_read_file)')\n",
    );
    return 1;
  }
  try {
    const cluster = yield* connect(process, TIMEOUT_MS);
    if (cluster) return act(process, cluster);
  } catch (reason) {
    if (!(reason instanceof Interrupted)) throw reason;
    err('Cluster connection aborted\n');
    return 1;
  }
  err('[errno 110] RADOS timed out (error connecting to the cluster)\n');
  return 1;
}

/** The supported commands, split into words for tab completion. */
const COMMANDS = [
  ...Object.keys(VIEWS),
  'osd in',
  'osd out',
  'osd set noout',
  'osd unset noout',
  'osd pool get',
  'osd pool set',
  'osd ok-to-stop',
  'osd safe-to-destroy',
].map((command) => command.split(' '));

export const ceph: Program = {
  name: 'ceph',
  availability: { role: 'pve' },
  summary: { de: 'einen Ceph-Cluster prüfen und verwalten', en: 'inspect and manage a Ceph cluster' },
  run,
  complete(_, words) {
    const typed = words.slice(1);
    const last = typed.length - 1;
    const next = COMMANDS.filter((command) => typed.slice(0, -1).every((word, at) => command[at] === word))
      .map((command) => command[last] ?? '')
      .filter((word) => word !== '' && word.startsWith(typed[last] ?? ''));
    return [...new Set(next)].sort().map((text) => ({ text, isFinal: true }));
  },
};
