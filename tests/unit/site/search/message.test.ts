import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { createSearch } from '#site/search/engine.ts';
import type { PageKind, SearchIndex, SearchPage } from '#site/search/index-file.ts';
import { createMessageReader } from '#site/search/message.ts';
import { createVocabulary } from '#site/search/vocabulary.ts';

const LIST = 'how-to/error-messages/';
const signs: Record<string, string> = parse(readFileSync('content/search.yaml', 'utf8')).messageSigns;
const phrases = (list: string): readonly string[] => signs[list]?.split(', ') ?? [];

function page(path: string, kind: PageKind, title: string, terms: string[], text = 'Read on.'): SearchPage {
  return { path, kind, title, description: '', terms, sections: [{ anchor: '', heading: '', text }] };
}

function guide(path: string, title: string, messages: string[], terms: string[]): SearchPage {
  const causes = Object.fromEntries(messages.map((message) => [message, 'The cause.']));
  return { ...page(path, 'guide', title, [...messages, ...terms]), causes };
}

const index: SearchIndex = {
  lang: 'en',
  synonyms: [['replication', 'pvesr']],
  stopWords: "a can't cannot could do from has how i is my no not on or such the to unable with".split(' '),
  messageSigns: {
    endings: phrases('endings'),
    diction: phrases('diction'),
    trouble: phrases('trouble'),
    human: phrases('human'),
  },
  pages: [
    {
      ...page(LIST, 'page', 'Error messages', []),
      description: 'What a message means.',
      sections: [
        {
          anchor: 'dissolve',
          heading: 'Dissolve a cluster',
          text: 'If the node says that the file does not exist, delete its settings.',
        },
      ],
    },
    guide(
      'quorum',
      'Start guests without quorum',
      ["unable to open file '/etc/pve/nodes/PMX1/100.conf.tmp.1234' - Permission denied"],
      ['pvecm expected 1, undo expected votes', '/etc/pve is read-only, Permission denied'],
    ),
    guide(
      'replication',
      'Repair replication',
      ['failed: exit code 255', 'out of space'],
      ['replication failed'],
    ),
    guide('address', 'Change an address', [], ['change the IP address of a node', 'new local network']),
    guide('grow', 'Grow a pool', [], ['bigger disks', 'add a mirror']),
    page(
      'qdevice',
      'lesson',
      'The QDevice',
      [],
      'Run pvecm. It has an effect. A vote is expected. Bought yesterday.',
    ),
    page('#bridge', 'message', "bridge 'vmbr1' does not exist", []),
    page(
      '#old',
      'message',
      'key is in use',
      [],
      `The node was in a cluster. ${'Read on. '.repeat(20)}Remove its settings.`,
    ),
  ],
};
const search = createSearch(index);

describe('the message reader', () => {
  const { formOf, compareFiles } = createMessageReader(createVocabulary(index), index.messageSigns);

  it.each(['error: no such pool', '11:02:13', 'pvesr[812]:', 'TASK ERROR:', '[TOTEM ]'])(
    "takes the log mark in %s for output, even beside a reader's word",
    (mark) => expect(formOf(`${mark} why`)).toBe('printed'),
  );

  it.each([
    "bridge 'vmbr1'",
    'failed: no quorum',
    'not ready - no quorum',
    'no quorum (500)',
    'service vm:100',
  ])('takes the punctuation in %s for output, beside a word for a failure', (text) =>
    expect(formOf(`${text} missing`)).toBe('printed'),
  );

  it.each([
    ["bridge 'vmbr1' does not exist", 'printed'],
    ['cannot change the address', 'maybe-printed'],
    ['unable to migrate', 'maybe-printed'],
    ['Permission denied', 'ending-only'],
    ['got timeout', 'ending-only'],
    ['failed: exit code', 'ending-only'],
    ["why can't I change the address", 'own-words'],
    ["bridge 'vmbr1'", 'own-words'],
    ['bridge missing', 'own-words'],
    ['[SOLVED] no quorum', 'own-words'],
  ])('reads %s as %s', (query, form) => expect(formOf(query)).toBe(form));

  it.each([
    ['/etc/pve/nodes: Permission denied', 'touch /etc/pve/nodes: permission denied', 'same'],
    ['/etc/pve/nodes: Permission denied', '/etc/pve/user.cfg: Permission denied', 'undecided'],
    ['/etc/pve/nodes: Permission denied', '/etc/hosts: Permission denied', 'different'],
    ['/dev/sdb: Permission denied', '/dev/sdc: Permission denied', 'undecided'],
    ['/dev/sdb: Permission denied', 'Permission denied', 'different'],
    ['wipe /dev/sdb: Permission denied', 'Permission denied', 'undecided'],
    ['/dev/sdb is missing', '/etc/hosts is missing', 'undecided'],
  ])('compares the files of %s and %s: %s', (label, query, match) => {
    expect(compareFiles(label, query)).toBe(match);
  });
});

describe('a message that no page has', () => {
  const UNKNOWN = [
    "Can't open NSS DB directory (13): Permission denied",
    "could not get migration ip: no IP address configured on local node for network '192.0.2.0/24'",
    "TASK ERROR: command 'ifreload -a' failed: exit code 255",
    "unable to open file '/var/log/tasks' - Permission denied",
    "'/etc/pve/nodes/node2/pve-ssl.pem' does not exist! (500)",
    "disk 'scsi0' does not exist",
    'Mar 04 11:02:13 north lvm[812]: pool metadata is damaged',
    'bash: pvecm: command not found',
    'Permission denied',
  ];

  it.each(UNKNOWN)('is called unknown, and has no good match: %s', (query) => {
    expect(search(query).filter(({ isWeak, isUnknownMessage }) => !isWeak || !isUnknownMessage)).toEqual([]);
  });

  it.each(UNKNOWN)('ends with the top of the list of messages, without an excerpt: %s', (query) => {
    const hits = search(query);
    expect(hits.filter(({ page }) => page.path === LIST)).toEqual(hits.slice(-1));
    expect(hits.at(-1)?.passage()).toEqual({ anchor: '', heading: '', pieces: [] });
  });

  it.each([
    ["could not get migration ip: no IP address configured on local node for network 'lan'", 'address'],
    ["disk 'scsi0' does not exist", 'grow'],
    ['bash: pvecm: command not found', 'qdevice'],
    ['Unable to read the local node address', 'address'],
  ])('still lists what is near, as a weak hit: %s', (query, path) => {
    expect(search(query).find(({ page }) => page.path === path)).toMatchObject({ isWeak: true });
  });

  it('shows only the opening of an entry that shares some words', () => {
    const hit = search("error: cannot remove 'x': settings are in use").find(
      ({ page }) => page.path === '#old',
    );
    const text = hit?.passage().pieces.map((piece) => piece.text);
    expect(text?.join('')).toMatch(/^The node was in a cluster\.(?!.*settings)/);
  });
});

describe('a procedure in the list of error messages', () => {
  const hitFor = (query: string) => search(query).find(({ page }) => page.path === LIST);

  it('is found by its task', () => {
    expect(hitFor('dissolve a cluster')?.passage().anchor).toBe('dissolve');
  });

  it('is not offered as a partial match', () => {
    const hit = hitFor('my firewall settings file');
    expect([hit?.isWeak, hit?.isUnknownMessage, hit?.passage().anchor]).toEqual([true, false, '']);
  });
});

describe('a stock ending', () => {
  it.each([
    ["unable to open file '/etc/pve/user.cfg.tmp.77' - Permission denied", 'quorum'],
    ["touch: cannot touch '/etc/pve/test': Permission denied", 'quorum'],
    ["command 'ssh north pvesr prepare-local-job' failed: exit code 255", 'replication'],
    ['ERROR: failed: exit code 255', 'replication'],
    ['replication got timeout', 'replication'],
    ['how do I grow a pool, I get Permission denied', 'grow'],
    ["TASK ERROR: bridge 'lan' does not exist", '#bridge'],
  ])('leaves the choice to the subject: %s', (query, path) => {
    expect(search(query)[0]).toMatchObject({ page: { path }, isWeak: false });
  });

  it('is not a cause such as a lack of space', () => {
    expect(search("cannot create 'fast/x': out of space")[0]).toMatchObject({
      page: { path: 'replication' },
    });
  });
});

describe("a reader's own words", () => {
  it.each([
    ['pvecm expected 1 has no effect with a QDevice', 'quorum'],
    ['bought bigger disks yesterday, how do I grow', 'grow'],
    ['cannot change the node address', 'address'],
  ])('are a good match: %s', (query, path) => {
    expect(search(query)[0]).toMatchObject({ page: { path }, isWeak: false });
  });

  it.each([
    'why can my node not run a QDevice',
    'does a QDevice need to be a node',
    'invalid address',
    'disks must be the same size in a mirror',
    "the QDevice can't vote",
    'bigger disks not detected',
    'replication is not possible to the new node',
  ])('are not taken for a message, and keep their results: %s', (query) => {
    const hits = search(query);
    expect(hits).not.toEqual([]);
    expect(hits.filter(({ isUnknownMessage }) => isUnknownMessage)).toEqual([]);
  });
});
