/** `pvecm qdevice setup`: distributes certificates and adds the QDevice to corosync.conf. */
import { localText } from '#simulator/os/files/config-files.ts';
import { startUnit } from '#simulator/os/units.ts';
import { sshFailure } from '#simulator/pmxcfs/ssh-command.ts';
import { CERTIFICATES, QNETD_STORE } from '#simulator/quorum/qdevice-requirements.ts';
import { createQnetdStore } from '#simulator/quorum/qnetd-store.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { runCfgtool } from '../corosync-tools/cfgtool.ts';
import { hasDevice, nodesOf, totemValue, withDevice } from './cluster-config.ts';
import { requireClusterConf, requireQuorum, writeClusterConf, writeLocalFile } from './cluster-files.ts';
import { underConfLock } from './conf-lock.ts';
import {
  CERTIFICATE_IMPORT,
  CERTIFICATE_REQUEST,
  deleteStore,
  EMPTY_PASSWORD,
  hasDeviceStore,
  initialiseDevice,
  KEY_IMPORT,
  signCertificate,
} from './qdevice-certificates.ts';
import { enableClient } from './qdevice-unit.ts';
import { failCommand, failOnNode, loginFailure, requireSsh } from './remote.ts';
import { copyKey } from './ssh-copy-id.ts';

/** Virtual time of the certificate steps, as recorded (2.8 s on the witness, 0.4 to 0.9 s on a node). */
const QNETD_INIT_MS = 2800;
const NODE_STEP_MS = 500;
const COPY_MS = 250;

const STORE_EXISTS = `Certificate database (${QNETD_STORE}) already exists. Delete it to initialize new db`;
const NODE_TOOL = 'corosync-qdevice-net-certutil';
const WITNESS_TOOL = 'corosync-qnetd-certutil';

interface Setup {
  readonly process: Process;
  readonly address: string;
  readonly witness: string;
  readonly nodes: readonly string[];
  readonly cluster: string;
}

function step(process: Process, text: string): void {
  process.out(`\nINFO: ${text}\n`);
}

function fromNode(process: Process, node: string, text: string): void {
  for (const line of text.split('\n')) {
    if (line === EMPTY_PASSWORD) process.err(`${line}\n`);
    else if (line !== '') process.out(`node '${node}': ${line}\n`);
  }
}

/** Returns the remote shell's error message if a certificate tool is not installed. */
function missingTool({ ctx }: Process, host: string, tool: string): string | undefined {
  const packageName = tool === NODE_TOOL ? 'corosync-qdevice' : 'corosync-qnetd';
  return ctx.world.os[host]?.packages[packageName] ? undefined : `bash: line 1: ${tool}: command not found`;
}

/**
 * Creates the certificate stores and returns the CA certificate. As upstream, it continues after errors of the two
 * certutil tools.
 */
function* initialiseStores({ process, address, witness, nodes }: Setup): Generator<Wait, string, Resume> {
  const { ctx, host } = process;
  step(process, 'initializing qnetd server');
  const denied = loginFailure(process, address);
  const failure = denied ?? missingTool(process, witness, WITNESS_TOOL);
  const created = failure ? undefined : createQnetdStore(ctx, witness);
  if (created) process.out(created);
  else process.err(`${failure ?? STORE_EXISTS}\n`);
  if (!failure) yield { for: 'time', ms: created ? QNETD_INIT_MS : COPY_MS };
  step(process, 'copying CA cert and initializing on all nodes');
  const copy = `scp -o 'BatchMode=yes' 'root@[${address}]:${CERTIFICATES.exported}' /etc/pve/qnetd-cacert.crt`;
  if (denied) failCommand(process, copy, denied, 255);
  const authority =
    localText(ctx.world, witness, CERTIFICATES.exported) ??
    failCommand(process, copy, `scp: ${CERTIFICATES.exported}: No such file or directory`, 1);
  for (const node of nodes) {
    yield { for: 'time', ms: NODE_STEP_MS };
    const error = sshFailure(ctx, host, node) ?? missingTool(process, node, NODE_TOOL);
    if (error) process.err(`${error}\n`);
    else if (hasDeviceStore(ctx, node))
      process.err('Certificate database already exists. Delete it to continue\n');
    else fromNode(process, node, initialiseDevice(ctx, node, authority));
  }
  return authority;
}

const NO_STORE = `Certificate database doesn't exists. Use /sbin/${NODE_TOOL} -i to create it`;

function requestCertificate({ process, cluster }: Setup): void {
  const command = `${NODE_TOOL} -r -n ${cluster}`;
  if (missingTool(process, process.host, NODE_TOOL))
    fail(`command '${command}' failed: open3: exec of ${command} failed: No such file or directory`);
  if (!hasDeviceStore(process.ctx, process.host)) failCommand(process, command, NO_STORE, 1);
  process.out(CERTIFICATE_REQUEST);
}

function importKey(process: Process, node: string, authority: string): void {
  const command = `${NODE_TOOL} -m -c /etc/pve/qdevice-net-node.p12`;
  requireSsh(process, node, command);
  const missing = missingTool(process, node, NODE_TOOL);
  if (missing) failOnNode(process, node, command, missing, 127);
  if (!hasDeviceStore(process.ctx, node)) failOnNode(process, node, command, NO_STORE, 1);
  writeLocalFile(process.ctx, node, CERTIFICATES.client, authority, 0o600);
  fromNode(process, node, KEY_IMPORT);
}

/**
 * Returns the names of the nodes in corosync.conf. Fails if one is not a current member, because every node must
 * receive the certificates.
 */
function requireAllOnline(process: Process, conf: string): string[] {
  const members = quorumView(process.ctx.world, process.host)?.members.map((member) => member.name) ?? [];
  const nodes = nodesOf(conf).map((node) => node.name);
  const absent = nodes.find((name) => !members.includes(name));
  if (absent !== undefined) fail(`All nodes must be online! Node ${absent} is offline, aborting.`);
  return nodes;
}

function* distributeCertificates(prepared: Setup): ProgramRun {
  const { process, address, witness, nodes, cluster } = prepared;
  const { ctx, host } = process;
  const authority = yield* initialiseStores(prepared);
  step(process, 'generating cert request');
  yield { for: 'time', ms: NODE_STEP_MS };
  requestCertificate(prepared);
  step(process, 'copying exported cert request to qnetd server');
  yield { for: 'time', ms: COPY_MS };
  step(process, 'sign and export cluster cert');
  const denied = loginFailure(process, address);
  const failure = denied ?? missingTool(process, witness, WITNESS_TOOL);
  const sign = `ssh -o 'BatchMode=yes' -lroot ${address} ${WITNESS_TOOL} -s -c /tmp/qdevice-net-node.crq -n ${cluster}`;
  if (failure) failCommand(process, sign, failure, denied ? 255 : 127);
  process.out(signCertificate(ctx, witness, cluster));
  step(process, 'copy exported CRT');
  yield { for: 'time', ms: COPY_MS };
  step(process, 'import certificate');
  process.out(CERTIFICATE_IMPORT);
  writeLocalFile(ctx, host, CERTIFICATES.client, authority, 0o600);
  step(process, 'copy and import pk12 cert to all nodes');
  for (const node of nodes) {
    yield { for: 'time', ms: NODE_STEP_MS };
    importKey(process, node, authority);
  }
  return 0;
}

function* activate({ process, address, nodes }: Setup): ProgramRun {
  const { ctx, host } = process;
  step(process, 'add QDevice to cluster configuration');
  const algorithm = nodes.length % 2 === 0 ? 'ffsplit' : 'lms';
  yield* underConfLock(process, () => {
    const conf = requireClusterConf(ctx, host);
    if (hasDevice(conf)) fail('Qdevice already configured, must be removed before setting up new one!');
    return writeClusterConf(ctx, host, withDevice(conf, address, algorithm));
  });
  for (const node of nodes) {
    step(process, `start and enable corosync qdevice daemon on node '${node}'...`);
    requireSsh(process, node, 'systemctl start corosync-qdevice');
    enableClient(process, node, true);
    if (!startUnit(ctx, node, 'corosync-qdevice').ok)
      failOnNode(
        process,
        node,
        'systemctl start corosync-qdevice',
        'Job for corosync-qdevice.service failed because the control process exited with error code.',
        1,
      );
    yield { for: 'time', ms: NODE_STEP_MS };
  }
  return runCfgtool(process, ['-R']);
}

function* setup(process: Process, { text }: Parameters): ProgramRun {
  const { ctx, host } = process;
  const address = text.address ?? '';
  const isForced = text.force === '1';
  const conf = requireClusterConf(ctx, host);
  requireQuorum(ctx, host);
  const nodes = requireAllOnline(process, conf);
  if (hasDevice(conf) && !isForced) fail('QDevice already configured!');
  if (nodes.length % 2 === 1 && !isForced)
    fail('Clusters with an odd node count are not officially supported!');
  const witness =
    (yield* copyKey(process, address)) ??
    fail(`command 'ssh-copy-id -i /root/.ssh/id_rsa root@${address}' failed: exit code 1`);
  if (hasDeviceStore(ctx, host) && !isForced) {
    fail('QDevice certificate store already initialised, set force to delete!');
  }
  deleteStore(ctx, host);
  const cluster = totemValue(conf, 'cluster_name') ?? '';
  const prepared = { process, address, witness, nodes, cluster };
  yield* distributeCertificates(prepared);
  return yield* activate(prepared);
}

export const qdeviceSetupCommand: CommandDeclaration = {
  words: ['qdevice', 'setup'],
  implementedBy: 'PVE::CLI::pvecm',
  arguments: [
    {
      name: 'address',
      type: 'string',
      refuse: (value) =>
        /^\d{1,3}(\.\d{1,3}){3}$/.test(value)
          ? undefined
          : 'invalid format - value does not look like a valid IP address',
      description: 'IP address of the external host that runs corosync-qnetd.',
    },
  ],
  options: [
    {
      name: 'force',
      type: 'boolean',
      description:
        'Continue even if the cluster has an odd number of nodes or certificates from an earlier QDevice.',
    },
    {
      name: 'network',
      type: 'string',
      valueText: '<CIDR>',
      refuse: () => 'not simulated yet',
      description: 'Network through which the nodes reach the QDevice host. Not simulated yet.',
    },
  ],
  description: 'Set up a QDevice, which lets a host outside the cluster vote for quorum.',
  run: (process, parameters) => catchPveError(process, () => setup(process, parameters)),
};
