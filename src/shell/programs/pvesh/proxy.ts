/** Proxies a pvesh request over SSH to the node that its path names. */
import { sshCommand } from '#simulator/pmxcfs/ssh-command.ts';
import type { FoundPath } from '../../api/find-path.ts';
import { nodeOf } from '../../api/get.ts';
import { nodesSeenBy } from '../../api/membership.ts';
import type { ApiValue } from '../../api/schema.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { shellQuoted } from '../core/shell-quote.ts';
import type { Method } from './methods.ts';

/** Options that pvesh handles itself and does not pass to the API. */
const OWN_OPTIONS = new Set([
  'api_path',
  'noproxy',
  'quiet',
  'human-readable',
  'noborder',
  'noheader',
  'output-format',
]);

/** Returns the options to pass to the API. */
export function optionsOf({ text }: Parameters): Record<string, string> {
  return Object.fromEntries(Object.entries(text).filter(([name]) => !OWN_OPTIONS.has(name)));
}

function requireNode({ ctx, host }: Process, node: string): void {
  if (nodesSeenBy(ctx.world, host).some(({ name }) => name === node)) return;
  const reason = `failed to get address info for: ${node}: Name or service not known`;
  fail(`hostname lookup '${node}' failed - ${reason}`);
}

/** Parses a remote node's output as JSON. Falls back to plain text, for example if a task log precedes the JSON. */
function readAnswer(printed: string): ApiValue {
  try {
    const answer: ApiValue = JSON.parse(printed);
    return answer;
  } catch {
    return printed.replaceAll('\n', '');
  }
}

/**
 * Runs pvesh on another node over SSH and parses its JSON output.
 * @throws PveError if the remote command fails
 */
function* runOnNode(
  process: Process,
  node: string,
  [method, path]: readonly [Method, string],
  options: Record<string, string>,
): Generator<Wait, ApiValue, Resume> {
  requireNode(process, node);
  const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, shellQuoted(value)]);
  const remote = ['pvesh', '--noproxy', method, path, '--output-format', 'json', ...words].join(' ');
  const command = `${sshCommand(process.ctx.world, process.host, node)} -- ${remote}`;
  let printed = '';
  const ssh = `${sshCommand(process.ctx.world, process.host, node)} ${shellQuoted(remote)}`;
  const exitCode = yield* process.spawn(process.host, ssh, {
    leavesErrors: true,
    capture: (text) => {
      printed += text;
    },
  });
  if (exitCode === 0) return readAnswer(printed);
  return fail(`proxy handler failed: command '${command}' failed: exit code ${exitCode}`);
}

/** An API request: the method, the path as typed and the resolved path. */
export interface PveshRequest {
  readonly method: Method;
  readonly typed: string;
  readonly path: FoundPath;
}

/**
 * Forwards a request to the node in its path and returns the response. Returns undefined if the path names this node
 * or none.
 * @throws PveError if the request cannot be forwarded or fails
 */
export function* proxyToNode(
  process: Process,
  { method, typed, path }: PveshRequest,
  parameters: Parameters,
): Generator<Wait, { readonly answer: ApiValue } | undefined, Resume> {
  const node = nodeOf(path, process.host);
  if (node === undefined || node === process.host) return undefined;
  if (parameters.text.noproxy === '1') fail('proxy loop detected - aborting');
  return { answer: yield* runOnNode(process, node, [method, typed], optionsOf(parameters)) };
}
