import { describe, expect, it } from 'vitest';
import { openCluster } from '#course/how-to/clusters.ts';
import { GUEST_WORDS, type GuestType } from '#course/how-to/names.ts';
import { fillText } from '#course/how-to/template.ts';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { clickTemplate, isVmOnly } from '#site/how-to/entries/click-template.ts';
import { runContext } from '#site/how-to/files.ts';
import { clickLines } from '#site/sessions/click-lines.ts';

const { matrix } = runContext();
const EXAMPLE = {
  node: 'PMX1',
  target: 'PMX2',
  guest: 100,
  job: '100-0',
  pool: 'tank',
  twin: 'tank',
  disk: 'nvme-A',
  nodes: 'PMX1',
  storage: 'vmdata',
};

function pathOf(text: string, lang: Lang = 'en', type: GuestType = 'vm', host = '{node}'): string {
  const values = { ...EXAMPLE, ...GUEST_WORDS[type] };
  const cluster = matrix.find((one) => one.values?.type === type) ?? expect.unreachable();
  const path = clickLines(
    { kind: 'command', host: 'PMX1', text: fillText(text, values) },
    openCluster(cluster.start).world,
    lang,
  );
  expect(path).not.toEqual([]);
  const lines = clickTemplate(path, { host, text }, values);
  return lines
    .map((line) => `${line.host ?? ''}: ${line.where}${line.rest}`)
    .join()
    .replaceAll('\u00a0', ' ');
}

describe('a click path for the reader', () => {
  it.each([
    ['{qm} start {guest}', '{node}: {guest} → Start'],
    ['ha-manager set {type}:{guest} --state disabled', 'HA → {type}:{guest} → Edit'],
    ['pvesr schedule-now {job}', '{node} → Replication → Job {job} →'],
    ['pvesr schedule-now {guest}-0', 'Job {guest}-0 →'],
    ['zpool create -o ashift=12 fresh /dev/disk/by-id/{disk}', 'Devices: {disk})'],
    ['pvesm set {storage} --nodes {nodes}', '(Nodes: {nodes})'],
    ['zpool status {pool}', 'ZFS → {pool} →'],
  ])('has the placeholders of %s', (command, part) => {
    expect(pathOf(command)).toContain(part);
    expect(pathOf(command, 'de')).toContain('{node}');
  });

  it("has an address without the example's network card", () => {
    const path = [{ where: 'Create Cluster', rest: ' (Link 0: 10.10.10.11 (eno2))' }];
    const command = { host: '{node}', text: 'pvecm create office --link0 {link}' };
    expect(clickTemplate(path, command, { ...EXAMPLE, link: '10.10.10.11' })[0].rest).toBe(
      ' (Link 0: {link})',
    );
  });

  it('names no single node for a command on every node', () => {
    expect(pathOf('pvesr status', 'en', 'vm', '{all}')).toBe(': {all} → Replication');
  });

  it('is left out if a name of the example would remain, or could mean two things', () => {
    expect(pathOf('{qm} migrate {guest} PMX2 {migration}')).toBe('');
    expect(pathOf('zpool status {pool}; zpool status {twin}')).toBe('');
  });

  it.each([
    'start {guest}',
    'list',
    'stop {guest}',
    'shutdown {guest}',
    'status {guest}',
    'listsnapshot {guest}',
    'delsnapshot {guest} old',
    'migrate {guest} {target} {migration}',
    'config {guest}',
  ])('is shown for a container exactly if it is the same: %s', (rest) => {
    const command = `{qm} ${rest}`;
    expect(LANGUAGES.some((lang) => pathOf(command, lang, 'ct') !== pathOf(command, lang))).toBe(
      isVmOnly(command),
    );
  });
});
