/**
 * Parses the connection state of corosync links, the QDevice and network ports from `corosync-cfgtool -s` and `-n`,
 * `corosync-qdevice-tool -s`, and `ip link` or `ip address`.
 */

import type { Reader } from './context.ts';
import { checkHealth } from './health.ts';
import type { LinkView } from './network-facts.ts';

const VIEWS_MAX = 100;
const PORTS_MAX = 1000;

/** The state in a line about a peer or a link to it. Corosync 3.0 prints it as a number. */
function stateIn(text: string): string | undefined {
  const number = /link connected: ?(\d)/.exec(text)?.[1];
  if (number !== undefined) return number === '1' ? 'connected' : 'disconnected';
  if (text.startsWith('LINK:')) return / connected\b/.test(text) ? 'connected' : 'disconnected';
  return /^nodeid:? ?\d+:? (\S+)/.exec(text)?.[1];
}

export const readLinkStatus: Reader = (context, first, at) => {
  const { lines, paste } = context;
  const nodeId = /^Local node ID (\d{1,10})\b/.exec(first.text)?.[1];
  if (nodeId === undefined) return undefined;
  const view: LinkView = { nodeId: Number(nodeId), links: [] };
  let [link, peerId, count] = [0, 0, 1];
  for (let line = lines[at + 1]; line; line = lines[at + ++count]) {
    const { text } = line;
    if (!/^(?:LINK(?: ID|:) \d|nodeid:? ?\d|addr ?=|status ?[:=])/.test(text)) break;
    link = Number(/^LINK\D+(\d)/.exec(text)?.[1] ?? link);
    peerId = Number(/^nodeid\D+(\d{1,10})/.exec(text)?.[1] ?? peerId);
    const state = peerId === view.nodeId ? undefined : stateIn(text);
    if (state !== undefined) checkHealth(context, 'link', state, line);
    if ((state === 'connected' || state === 'disconnected') && view.links.length < PORTS_MAX)
      view.links.push({ link, peerId, isUp: state === 'connected' });
  }
  paste.linkViews ??= new Map();
  if (paste.linkViews.size < VIEWS_MAX) paste.linkViews.set(view.nodeId, view);
  return { format: 'corosync-cfgtool', count };
};

export const readQdeviceState: Reader = ({ command, paste: { settings } }, { text }) => {
  if (!text.startsWith('State: ') || !command.includes('corosync-qdevice-tool')) return undefined;
  settings.qdevice = true;
  if (text !== 'State: Connected') settings.isQdeviceSilent = true;
  return { format: 'corosync-qdevice-tool', count: 1 };
};

export const readDeadPort: Reader = ({ paste, host }, { text, number: line }) => {
  const port = /^(?:\d+: )?([\w.-]{1,40})(?::| DOWN \S+) <NO-CARRIER,/.exec(text)?.[1];
  if (port === undefined) return undefined;
  paste.deadPorts ??= [];
  if (paste.deadPorts.length < PORTS_MAX) paste.deadPorts.push({ line, host, port });
  return { format: 'ip link', count: 1 };
};
