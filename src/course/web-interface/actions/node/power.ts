/** The Reboot and Shutdown buttons in a node's title bar. */
import { type Action, confirmation } from '../../action.ts';
import type { Label } from '../../labels.ts';

function powerAction(
  label: 'reboot' | 'shutdown',
  question: Label,
  lines: readonly [string, ...string[]],
): Action {
  const id = `node.${label}`;
  return {
    id,
    label,
    form: (context) => confirmation(context, context.text(question, { node: context.node })),
    request: ({ node }) => ({ host: node, line: lines[0] }),
    recognize: ({ host, words }, world) =>
      lines.includes(words.join(' ')) && world.os[host]?.units.pveproxy
        ? [{ host, resource: `node/${host}`, action: id }]
        : undefined,
  };
}

export const rebootNode = powerAction('reboot', 'rebootNode', [
  'reboot',
  'systemctl reboot',
  'shutdown -r now',
]);

export const shutDownNode = powerAction('shutdown', 'shutdownNode', [
  'poweroff',
  'systemctl poweroff',
  'shutdown now',
  'shutdown -h now',
  'shutdown -P now',
]);
