/** `corosync-quorumtool`: shows quorum and membership, and sets the expected votes. */
import { asctimeText, wallTime } from '#simulator/os/wall-clock.ts';
import { setExpectedVotes } from '#simulator/quorum/operations.ts';
import type { QuorumView } from '#simulator/quorum/types.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import type { Process } from '../../types.ts';
import { renderMembers, renderStatus, type StatusStyle } from './quorum-status.ts';
import { parseShortOptions } from './short-options.ts';

const OPTIONS = {
  status: 's',
  list: 'l',
  votes: 'v:',
  node: 'n:',
  expected: 'e:',
  hex: 'H',
  addresses: 'i',
  order: 'o:',
  help: 'h',
  version: 'V',
};

/** The usage text, as recorded from corosync 3.1.7. */
const USAGE = `usage: 
corosync-quorumtool <options>

  options:

  -s             show quorum status
  -m             constantly monitor quorum status
  -l             list nodes
  -a             show all names or addresses for each node
  -p             when used with -s or -l, generates machine parsable output
  -v <votes>     change the number of votes for a node (*)
  -n <nodeid>    optional nodeid of node for -v
  -e <expected>  change expected votes for the cluster (*)
  -H             show nodeids in hexadecimal rather than decimal
  -i             show node IP addresses instead of the resolved name
  -o <a|n|i>     order by [a] IP address (default), [n] name, [i] nodeid
  -f             forcefully unregister a quorum device *DANGEROUS* (*)
  -h             show this help text
  -V             show version and exit

  (*) Starred items only work if votequorum is the quorum provider for corosync

`;

const ORDERS: Readonly<Record<string, StatusStyle['order']>> = { a: 'address', n: 'name', i: 'id' };

/** Exit status of `-s` without quorum, which lets scripts test for it. */
const EXIT_NOT_QUORATE = 2;

function changeExpected(process: Process, value: string): number {
  const votes = /^\d+/.test(value) ? Number.parseInt(value, 10) : 0;
  if (votes <= 0) {
    process.err('New expected votes value was not valid, try a positive number\n');
    return 1;
  }
  const result = setExpectedVotes(process.ctx, process.host, votes);
  if (result.ok) return 0;
  process.err(`Unable to set expected votes: ${result.error}\n`);
  return 1;
}

/**
 * Handles `-v`, which sets a node's votes. In the simulator only corosync.conf can do that, so the request always
 * fails with the error recorded from the real tool.
 */
function changeVotes(process: Process, view: QuorumView, votes: string, node: string | undefined): number {
  const nodeId = Number(node ?? view.nodeId);
  const isMember = view.members.some((member) => member.nodeId === nodeId);
  const error = isMember ? 'CS_ERR_INVALID_PARAM' : 'CS_ERR_NAME_NOT_FOUND';
  process.err(`Unable to set votes ${votes} for nodeid: ${nodeId}: ${error}\n`);
  return 1;
}

/** Runs `corosync-quorumtool` and returns its exit status. */
export function runQuorumtool(process: Process, args: readonly string[]): number {
  const parsed = parseShortOptions('corosync-quorumtool', OPTIONS, args);
  if (!parsed.ok) {
    process.err(`${parsed.message}\n`);
    process.out(USAGE);
    return 1;
  }
  const { given } = parsed;
  if (given.has('help')) {
    process.out(USAGE);
    return 0;
  }
  if (given.has('version')) {
    const version = process.ctx.world.os[process.host]?.packages.corosync ?? '3.1.10';
    process.out(`corosync-quorumtool, version: ${version.replace(/-.*/, '')}\n`);
    return 0;
  }
  const expected = given.get('expected');
  const view = quorumView(process.ctx.world, process.host);
  if (view === undefined) {
    process.err('Cannot initialize CMAP service\n');
    return 1;
  }
  if (expected !== undefined) return changeExpected(process, expected);
  const votes = given.get('votes');
  if (votes !== undefined) return changeVotes(process, view, votes, given.get('node'));
  const style = {
    isHex: given.has('hex'),
    showsAddresses: given.has('addresses'),
    order: ORDERS[given.get('order') ?? 'a'] ?? 'address',
  } as const;
  if (given.has('list')) {
    process.out(renderMembers(view, style));
    return 0;
  }
  const time = wallTime(process.ctx.world, process.host, process.ctx.nowMs);
  process.out(renderStatus(view, style, asctimeText(time)));
  return view.isQuorate ? 0 : EXIT_NOT_QUORATE;
}
