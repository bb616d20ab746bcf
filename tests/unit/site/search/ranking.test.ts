import { describe, expect, it } from 'vitest';
import { createSearch } from '#site/search/engine.ts';
import type { PageKind, SearchPage } from '#site/search/index-file.ts';

function page(path: string, kind: PageKind, title: string, text: string, terms: string[] = []): SearchPage {
  return { path, kind, title, description: '', terms, sections: [{ anchor: '', heading: '', text }] };
}

const search = createSearch({
  lang: 'en',
  synonyms: [
    ['node', 'host'],
    ['remove', 'delete', 'delnode'],
    ['failed', 'dead'],
  ],
  stopWords: 'a all be from is no not of on out the this to with'.split(' '),
  pages: [
    page('remove', 'guide', 'Remove a dead node', 'The failed node keeps its disk.', [
      'pvecm delnode',
      'delete a failed node from the cluster',
      'All nodes must be online! Node PMX2 is offline, aborting.',
    ]),
    page('unlock', 'guide', 'Unlock virtual guests', 'The host already contains a lock. Mind the watchdog.', [
      'guests on a host',
    ]),
    page('disk', 'guide', 'Replace a failed disk', 'Remove it from the node.', [
      "volume 'tank/vm-100-disk-0' already exists",
      'out of space',
    ]),
    page(
      'join',
      'lesson',
      'Joining',
      'It fails with this host already contains virtual guests. Never replace a disk meanwhile.',
    ),
    page(
      'fencing',
      'lesson',
      'Fencing',
      'The cluster fences a failed node. Mind the watchdog. It stops guests.',
    ),
    page('snapshots', 'lesson', 'Create a snapshot', 'A snapshot of a volume needs space.'),
  ],
});
const paths = (query: string): string[] => search(query).map((hit) => hit.page.path);

describe('the ranking', () => {
  it.each([
    ['this host already contains virtual guests', 'join'],
    ['TASK ERROR: detected the following: this host already contains virtual guests', 'join'],
    ['"contains virtual"', 'join'],
    ['„contains virtual“', 'join'],
    ["Mar 04 11:02:13 fencing pvesr[81]: volume 'snapshot' already exists", 'disk'],
    ['All nodes must be online! Node big-berta is offline, aborting.', 'remove'],
    ["cannot create snapshot 'fast/data@daily': out of space", 'disk'],
    [`${'2026-01-02 03:15:07 sending data '.repeat(20)}error: out of space`, 'disk'],
  ])('puts the page with the phrase first (%#)', (query, path) => {
    expect(search(query)[0]).toMatchObject({ page: { path }, isWeak: false });
  });

  it('prefers the guide to a task to a page that mentions it in the same words', () => {
    expect(paths('replace a disk').slice(0, 2)).toEqual(['disk', 'join']);
  });

  it('does not favour a guide that only mentions a word', () => {
    expect(paths('watchdog')).toEqual(['fencing', 'unlock']);
  });

  it.each([
    'node',
    'node failed',
    'cluster node failed',
    'remove failed disk from node',
    'delete a failed disk from the cluster',
  ])('does not lead with a destructive guide for "%s"', (query) => {
    expect(paths(query).indexOf('remove')).toBeGreaterThan(0);
  });

  it.each(['delete host', 'delnode'])('leads with a destructive guide for "%s"', (query) => {
    expect(paths(query)[0]).toBe('remove');
  });

  it('calls every hit weak if no page has the subject of the query', () => {
    expect(new Set(search('kubernetes guests').map(({ isWeak }) => isWeak))).toEqual(new Set([true]));
  });

  it('corrects swapped letters, but does not turn one word into another', () => {
    expect(paths('fecning')).toEqual(['fencing']);
    expect(paths('spice')).toEqual([]);
  });
});

describe('the first hit', () => {
  const find = createSearch({
    lang: 'en',
    synonyms: [['failed', 'down']],
    stopWords: 'a and are is my of the with'.split(' '),
    pages: [
      page('stop', 'guide', 'Shut down the cluster', 'Plan ahead.', ['shut down a node']),
      page('recover', 'guide', 'Recover guests', 'Act soon.', ['node failed']),
      page('patch', 'guide', 'Install patches', 'Plan ahead.', [
        'maintenance',
        'old kernel',
        'slow mirror',
        'stale cache',
      ]),
      page('votes', 'guide', 'Force quorum', 'The settings are frozen. A peer is offline. Count the votes.', [
        'quorum',
      ]),
      page('space', 'guide', 'Free a pool', 'Look first.', [
        'writes paused, storage full',
        'offline trim',
        'pool settings',
      ]),
      page('majority', 'lesson', 'Votes and quorum', 'Maintain a majority. A kernel cannot vote.'),
      page('entry', 'term', 'quorum', 'A majority.'),
      page('failover', 'lesson', 'Failover', 'It takes minutes.'),
    ],
  });

  it.each([
    ['a term among unknown words', 'writes paused with yellow triangle, storage', 'space'],
    ["a typo that has another word's stem", 'maintainance', 'patch'],
    ['"down" without "shut"', 'cluster node down', 'recover'],
    ['"shut down"', 'Shut down my node', 'stop'],
    ['the symptoms that a guide opens with', 'peer offline and settings frozen', 'votes'],
    ['a task', 'force quorum', 'votes'],
  ])('is a good match for %s', (_, query, path) => {
    expect(find(query)[0]).toMatchObject({ page: { path }, isWeak: false });
  });

  it('is weak if each word comes from another term', () => {
    expect(find('old slow cache')[0]).toMatchObject({ page: { path: 'patch' }, isWeak: true });
  });

  it.each([
    ['a bare concept', 'quorum', 'votes'],
    ['a subject that the course lacks', 'kernel panic', 'patch'],
  ])('is no guide for %s', (_, query, guide) => {
    expect(find(query).findIndex((hit) => hit.page.path === guide)).toBeGreaterThan(0);
  });

  it('does not take a short stem for the beginning of another word', () => {
    expect(find('failed').map((hit) => hit.page.path)).toEqual(['recover']);
  });
});

describe('the purpose of a query', () => {
  const find = createSearch({
    lang: 'en',
    synonyms: [['two', 'zwei']],
    stopWords: 'a an does from happens how if is my not of the to what why work'.split(' '),
    purposeSigns: {
      theory: ['what happens'],
      failure: ['not … work', 'fails'],
      symptom: ['does not'],
      task: ['how to'],
      definition: ['what is'],
      explanation: ['why', '^does'],
    },
    pages: [
      page('repair', 'guide', 'Repair replication', 'Use an odd number of jobs.', ['replication failed']),
      page('recover', 'guide', 'Recover guests', 'Act soon.', [
        'migrate the last running VM from a failed node',
      ]),
      page('copies', 'lesson', 'Replication', 'An odd job is no large number.', ['runs that fail']),
      page('pair', 'lesson', 'Two nodes', 'They need a witness.'),
      page('server', 'lesson', 'Nodes', 'Nodes run guests.'),
      page('entry', 'term', 'replication', 'A copy at intervals.'),
      page('drill', 'drill', 'Replication fails', 'Replication has failed.'),
    ],
  });

  it.each([
    ['what is replication', 'entry'],
    ['why replication', 'copies'],
    ['what happens if replication fails', 'copies'],
    ['replication does not work', 'repair'],
    ['why does replication not seem to work', 'repair'],
    ['replication fails', 'repair'],
    ['how to repair replication', 'repair'],
    ['why 2 nodes', 'pair'],
  ])('makes "%s" lead to %s', (query, path) => {
    expect(find(query)[0]?.page.path).toBe(path);
  });

  it.each([
    ['why an odd number of jobs', 'repair'],
    ['migration fails', 'recover'],
  ])('makes a guide that only has the words of "%s" a partial match', (query, guide) => {
    expect(find(query).find((hit) => hit.page.path === guide)?.isWeak).toBe(true);
  });
});

describe('incidental words', () => {
  const find = createSearch({
    lang: 'en',
    synonyms: [],
    stopWords: 'a after has in is my of on the'.split(' '),
    incidentals: { names: ['acme', 'nextcloud'], events: ['reboot'], prepositions: ['after'] },
    pages: [
      page('restart', 'guide', 'Reboot a node', 'If it fails, look at the next cloud.', ['reboot fails']),
      page('boot', 'guide', 'Replace a boot disk', 'The rpool holds data.', ['rpool data disk, vm disk']),
      page('sync', 'guide', 'Repair replication', 'Read the log.', [
        'replication job fails',
        "volume 'tank/vm-1-disk-0' already exists",
      ]),
      page('back', 'guide', 'Move guests back', 'Rename it.', [
        "volume 'tank/vm-1-cloudinit' already exists",
      ]),
    ],
  });

  it.each([
    ['replication fails after a reboot', 'sync'],
    ['reboot fails', 'restart'],
    ['replication of rpool/data/vm-230-disk-1@__replicate_230-0_17__ fails', 'sync'],
    ['replication of rpool/data fails', 'sync'],
    ['replication job fails on my Acme', 'sync'],
    ['replace disk in rpool', 'boot'],
    ["volume 'fast/vm-230-disk-1' already exists", 'sync'],
    ["volume 'fast/vm-230-cloudinit' already exists", 'back'],
  ])('do not decide "%s"', (query, path) => {
    expect(find(query)[0]).toMatchObject({ page: { path }, isWeak: false });
  });

  it.each(['reboot Acme', 'reboot Nextcloud'])('are the subject of the short query "%s"', (query) => {
    expect(find(query).filter(({ isWeak }) => !isWeak)).toEqual([]);
  });
});

describe('a pasted log', () => {
  const causes = { 'could not activate storage': 'The pool is missing.', 'Connect failed': 'No link.' };
  const searchLog = createSearch({
    lang: 'en',
    synonyms: [],
    stopWords: ['no', 'not', 'does', 'such'],
    pages: [
      { ...page('repair', 'guide', 'Repair replication', 'Run the job.', Object.keys(causes)), causes },
      page('#import', 'message', "cannot import 'tank': no such pool available", 'Check the disks.'),
      page('#bridge', 'message', "bridge 'vmbr1' does not exist", 'Create it.'),
    ],
  });

  it.each([
    ["could not activate storage 'ssd', zfs error: cannot import 'ssd': no such pool available", '#import'],
    ["bridge 'lan' does not exist kvm: network script failed with status 512", '#bridge'],
    ['State: Connect failed', 'repair'],
  ])('%s finds %s', (query, path) => {
    expect(searchLog(query)[0]).toMatchObject({ page: { path }, isWeak: false });
  });

  it('shows the cause of the message that a guide cures', () => {
    const { pieces } = searchLog("TASK ERROR: could not activate storage 'ssd'")[0].passage();
    expect(pieces.map(({ text }) => text).join('')).toBe('The pool is missing.');
  });
});
