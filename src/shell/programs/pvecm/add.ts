/** `pvecm add`: joins this node to an existing cluster. */
import { isUnitActive, startUnit, stopUnit } from '#simulator/os/units.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { nodeCertificate } from '#simulator/pmxcfs/certificates.ts';
import { isMounted, isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { LOCAL_COROSYNC_CONF } from '#simulator/pmxcfs/corosync-conf.ts';
import { discardDatabase } from '#simulator/pmxcfs/daemon.ts';
import { hostAddress } from '#simulator/pmxcfs/host-address.ts';
import { isBelowMountPoint } from '#simulator/pmxcfs/paths.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, PveError } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { addNodeToCluster, type JoinRequest } from './add-node.ts';
import { webFingerprint } from './certificate.ts';
import { AUTHKEY, permitRootLogin, writeLocalFile } from './cluster-files.ts';
import { requireJoinable } from './join-checks.ts';
import { LINK_OPTION, linksOf, NODE_ID_OPTION, numberOf } from './link-options.ts';
import { connectToService } from './remote.ts';
import { writeNodeFiles } from './updatecerts.ts';

/** Simulated duration of each step on a typical server. */
const LOGIN_MS = 450;
const REQUEST_MS = 700;
const STOP_MS = 900;
const START_MS = 1500;
const POLL_MS = 1000;

const FINGERPRINT = /^([A-Fa-f0-9]{2}:){31}[A-Fa-f0-9]{2}$/;

/**
 * Logs in to a cluster member's API and returns that member's name. Without `--fingerprint`, asks the user to confirm
 * the certificate, which must also contain the name or address.
 */
function* logIn(
  process: Process,
  target: string,
  password: string,
  fingerprint: string | undefined,
): Generator<Wait, string, Resume> {
  const { ctx } = process;
  process.out(`Establishing API connection with host '${target}'\n`);
  const answer = connectToService(process, target, 'pveproxy');
  yield { for: 'time', ms: LOGIN_MS };
  if (!answer.ok) return fail(connectionFailure(target, answer.failure));
  const real = webFingerprint(ctx.world, answer.host);
  if (fingerprint === undefined) {
    process.out(
      `The authenticity of host '${target}' can't be established.\nX509 SHA256 key fingerprint is ${real}.\n`,
    );
    const reply = yield* process.ask('Are you sure you want to continue connecting (yes/no)? ');
    if (reply?.trim().toLowerCase() !== 'yes') return fail('Fingerprint not verified, abort!');
    const { names } = nodeCertificate(ctx.world, answer.host);
    if (!names.some((name) => name.toLowerCase() === target.toLowerCase()))
      return fail(connectionFailure(target, 'hostname verification failed'));
  } else if (fingerprint.toUpperCase() !== real) {
    return fail(`fingerprint '${real}' not verified, abort!`);
  }
  // pveproxy passes the login on to pvedaemon, which needs /etc/pve to issue a ticket.
  if (!isUnitActive(ctx.world, answer.host, 'pvedaemon')) return fail('595 Connection refused');
  if (!isMounted(ctx.world, answer.host) || password !== ctx.world.os[answer.host]?.rootPassword)
    return fail('401 authentication failure');
  process.out('Login succeeded.\n');
  return answer.host;
}

function requestOf(process: Process, parameters: Parameters): JoinRequest {
  return {
    name: process.host,
    links: linksOf(parameters),
    fallbackAddress: hostAddress(process.ctx.world, process.host) ?? process.host,
    nodeId: numberOf(parameters, 'nodeid'),
    votes: numberOf(parameters, 'votes'),
    isForced: parameters.text.force === '1',
  };
}

function connectionFailure(target: string, reason: string): string {
  return `500 Can't connect to ${target}:8006 (${reason})`;
}

/**
 * Sends the join request and returns the new corosync.conf. A rejection is reported as an error on the cluster node.
 */
function* requestJoin(
  process: Process,
  target: string,
  request: JoinRequest,
): Generator<Wait, string, Resume> {
  const answer = connectToService(process, target, 'pveproxy');
  if (!answer.ok) return fail(connectionFailure(target, answer.failure));
  try {
    return yield* addNodeToCluster(process.ctx, answer.host, request);
  } catch (error) {
    if (!(error instanceof PveError)) throw error;
    return fail(`An error occurred on the cluster node: ${error.message}\nCluster join aborted!`);
  }
}

/** Replaces this node's key, database and corosync.conf with the cluster's, then restarts the services. */
function* adoptClusterConfig(process: Process, member: string, conf: string): ProgramRun {
  const { ctx, host } = process;
  const seconds = Math.floor((ctx.world.kernel.startEpochMs + ctx.nowMs) / 1000);
  const authkey = ctx.world.os[member]?.files[AUTHKEY]?.content ?? '';
  writeLocalFile(ctx, host, AUTHKEY, authkey, 0o400);
  process.out('stopping pve-cluster service\n');
  stopUnit(ctx, host, 'corosync');
  stopUnit(ctx, host, 'pve-cluster');
  yield { for: 'time', ms: STOP_MS };
  const backup = `/var/lib/pve-cluster/backup/config-${seconds}.sql.gz`;
  process.out(`backup old database to '${backup}'\n`);
  writeLocalFile(ctx, host, backup, '');
  if (isMounted(ctx.world, host)) fail('starting pve-cluster failed: unable to acquire pmxcfs lock');
  discardDatabase(ctx, host);
  writeLocalFile(ctx, host, LOCAL_COROSYNC_CONF, conf);
  const started = ['corosync', 'pve-cluster'].map((unit) => startUnit(ctx, host, unit).ok);
  if (started.includes(false))
    fail("starting pve-cluster failed: command 'systemctl start corosync pve-cluster' failed: exit code 1");
  yield { for: 'time', ms: START_MS };
  return 0;
}

function* waitForQuorum(process: Process): ProgramRun {
  const isReady = () => isWritable(process.ctx.world, process.host);
  if (isReady()) return 0;
  process.out('waiting for quorum...');
  while (!isReady()) yield { for: 'time', ms: POLL_MS };
  process.out('OK\n');
  return 0;
}

function* add(process: Process, parameters: Parameters): ProgramRun {
  const { host } = process;
  const target = parameters.text.hostname ?? '';
  if (isPveAtLeast(process.ctx.world.os[host], '8') && isBelowMountPoint(process.cwd)) {
    fail("Navigate out of /etc/pve before running 'pvecm add', for example by running 'cd'.");
  }
  const password = yield* process.ask(`Please enter superuser (root) password for '${target}': `, true);
  const task = { tool: 'pvecm', type: 'clusterjoin', id: '' };
  return yield* runAsTask(process, task, (worker) =>
    join({ ...worker, err: process.err }, parameters, target, password ?? ''),
  );
}

function* join(process: Process, parameters: Parameters, target: string, password: string): ProgramRun {
  const { host } = process;
  const request = requestOf(process, parameters);
  requireJoinable(process, request.links, request.isForced);
  permitRootLogin(process.ctx, host);
  const member = yield* logIn(process, target, password, parameters.text.fingerprint);
  process.out('check cluster join API version\n');
  if (Object.keys(request.links).length === 0) {
    process.out(
      `No cluster network links passed explicitly, fallback to local node IP '${request.fallbackAddress}'\n`,
    );
  }
  process.out('Request addition of this node\n');
  yield { for: 'time', ms: REQUEST_MS };
  const conf = yield* requestJoin(process, target, request);
  process.out('Join request OK, finishing setup locally\n');
  yield* adoptClusterConfig(process, member, conf);
  yield* waitForQuorum(process);
  yield* writeNodeFiles(process, true);
  process.out('generated new node certificate, restart pveproxy and pvedaemon services\n');
  process.out(`successfully added node '${host}' to cluster.\n`);
  return 0;
}

export const addCommand: CommandDeclaration = {
  words: ['add'],
  implementedBy: 'PVE::CLI::pvecm',
  arguments: [
    {
      name: 'hostname',
      type: 'string',
      candidates: ({ ctx, host }) => Object.keys(ctx.world.os).filter((name) => name !== host),
      description: 'Host name or IP address of a node that is already in the cluster.',
    },
  ],
  options: [
    {
      name: 'fingerprint',
      type: 'string',
      refuse: (value) => (FINGERPRINT.test(value) ? undefined : 'value does not match the regex pattern'),
      description: 'Expected SHA-256 fingerprint of the certificate of the cluster node that you connect to.',
    },
    {
      name: 'force',
      type: 'boolean',
      description: 'Join even if the checks fail, for example because this node already has guests.',
    },
    LINK_OPTION,
    NODE_ID_OPTION,
    {
      name: 'use_ssh',
      type: 'boolean',
      refuse: () => 'not simulated yet',
      description: 'Join through SSH instead of the API. Not simulated yet.',
    },
    {
      name: 'votes',
      type: 'integer',
      minimum: 0,
      description: 'Number of quorum votes for this node. The default is 1.',
    },
  ],
  description: 'Join this node to an existing cluster.',
  run: (process, parameters) => catchPveError(process, () => add(process, parameters)),
};
