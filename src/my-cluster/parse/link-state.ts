/**
 * Parses the connection state of corosync links, the QDevice and network ports from `corosync-cfgtool -s` and `-n`,
 * `corosync-qdevice-tool -s`, and `ip link` or `ip address`.
 */
import type { Reader } from './context.ts';
import type { LinkView } from './network-facts.ts';

const VIEWS_MAX = 100;
const PORTS_MAX = 1000;

export const readLinkStatus: Reader = ({ lines, paste }, first, at) => {
  const nodeId = /^Local node ID (\d{1,10})\b/.exec(first.text)?.[1];
  if (nodeId === undefined) return undefined;
  const view: LinkView = { nodeId: Number(nodeId), links: [] };
  let [link, peerId, count] = [0, 0, 1];
  for (let line = lines[at + 1]; line; line = lines[at + ++count]) {
    const { text } = line;
    if (!/^(?:LINK(?: ID|:) \d|nodeid:? ?\d|addr ?=|status ?[:=])/.test(text)) break;
    link = Number(/^LINK\D+(\d)/.exec(text)?.[1] ?? link);
    peerId = Number(/^nodeid\D+(\d{1,10})/.exec(text)?.[1] ?? peerId);
    const state = / (connected|disconnected)(?: |$)/.exec(text)?.[1];
    if (state !== undefined && view.links.length < PORTS_MAX)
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

export const readDeadPort: Reader = ({ paste, host }, { text }) => {
  const port = /^(?:\d+: )?([\w.-]{1,40})(?::| DOWN \S+) <NO-CARRIER,/.exec(text)?.[1];
  if (port === undefined) return undefined;
  paste.deadPorts ??= [];
  if (paste.deadPorts.length < PORTS_MAX) paste.deadPorts.push({ host, port });
  return { format: 'ip link', count: 1 };
};
