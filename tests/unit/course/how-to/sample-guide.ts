import { questionOf, runContext } from '#site/how-to/files.ts';
import { readPage } from '#site/how-to/read-page.ts';

export const STEPS = {
  look: '{node}# {qm} status {guest}',
  tag: '{node}# {qm} set {guest} --tags done',
  halt: '{node}# {qm} stop {guest}',
  typo: '{node}# zpool status nothing',
  search: '? {node}# grep -s {prefix}-{guest} /etc/pve/{configs}/{guest}.conf',
  config: '{node}# cat /etc/pve/corosync.conf',
  note: '{node}# touch /root/done',
  literal: '{node}# qm stop 100',
};
export const STOP = `<Ask id="state" title="Has it stopped?" pass="Yes" />

<Stop if="running" answer="No">See [the other guide](/en/how-to/other/).</Stop>`;

/** A guide whose goal is a tagged guest. Each part of its page is a step's id or MDX. */
export function guideWith(...parts: string[]) {
  const names = { node: { kind: 'node', example: 'PMX1' }, guest: { kind: 'guest', example: 100 } };
  const tagged = { host: '{node}', path: '/etc/pve/{configs}/{guest}.conf', text: 'tags: done' };
  const labels = { names: { node: { label: 'Node' }, guest: { label: 'ID' } } };
  const page = readPage(
    parts.map((part) => (part in STEPS ? `<Played step="${part}" />` : part)).join('\n\n'),
  );
  return {
    ...page,
    questions: (page.asked ?? []).map(questionOf),
    lab: {
      id: 'sample',
      start: { ...runContext().matrix[0].start, setup: '' },
      steps: Object.entries(STEPS).map(([id, solution]) => ({ id, solution })),
    },
    guide: {
      names,
      signs: { running: { in: '{qm} status', shows: 'running' }, found: { in: 'grep', shows: 'disk' } },
      goals: [{ id: 'tagged', 'file-contains': tagged }],
    },
    texts: { de: labels, en: labels },
  };
}
