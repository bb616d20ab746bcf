/** What corosync and corosync-qdevice accept in corosync.conf, and how they read it. */
import { describe, expect, test } from 'vitest';
import { formatCorosyncConfig, parseCorosyncConfig } from '#simulator/quorum/config.ts';
import { authkeyText, checkConfig, checkServices, votequorumError } from '#simulator/quorum/config-check.ts';
import { ignoredCorosyncSettings } from '#simulator/quorum/config-keys.ts';
import { deviceStartError } from '#simulator/quorum/qdevice-requirements.ts';
import { consensusMs, tokenMs, tokenWarningMs } from '#simulator/quorum/timing.ts';
import type { CorosyncConfig, DeviceConfig } from '#simulator/quorum/types.ts';
import { createWorld } from '#simulator/scenario.ts';
import { type ClusterOptions, clusterConfig, clusterSpec } from './cluster.ts';
import { writeFile } from './observe.ts';

const world = createWorld(clusterSpec(2, { isIdle: true }), 1);
writeFile(world, 'n1', '/root/short.key', 'k'.repeat(127));
writeFile(world, 'n1', '/root/least.key', 'k'.repeat(128));
const TEXT = formatCorosyncConfig(clusterConfig(2));

/** The file with a further section, which corosync merges with the first of its name. `; ` ends a line. */
const plus = (name: string, lines: string, text = TEXT) =>
  `${text}${name} {\n${lines.replaceAll('; ', '\n')}\n}\n`;
const totem = (lines: string, text = TEXT) => plus('totem', lines, text);
const withLink = (link: number, nodes = '[12]') =>
  TEXT.replace(new RegExp(`ring0_addr: 10.0.0.(${nodes})`, 'g'), `$&\nring${link}_addr: 10.0.1.$1`);

function parse(text: string) {
  const parsed = parseCorosyncConfig(text);
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed;
}

describe('corosync -t', () => {
  test.each([
    ['a lone opening brace', '{\n', ':1: Missing section name'],
    ['text after an opening brace', 'totem { x\n', ':1: Extra characters after opening'],
    ['text beside a closing brace', 'totem {\n} x\n', ':2: Extra characters before or after closing'],
    ['a spare closing brace', '# comment\n}\n', ':2: Unexpected closing brace'],
    ['an open section', 'totem {\nversion: 2\n', ':2: Missing closing brace'],
    ['a bare word', 'totem {\nword\n}\n', ':2: Line is not opening or closing'],
    [
      'a word for a number',
      'totem {\ntoken: 1e3\n}\n',
      ':2: Value of key "totem.token" is expected to be integer in range (0..4294967295)',
    ],
    ['a large switch', plus('quorum', 'two_node: 256'), '(0..255)'],
    ['a large port', totem('interface {; mcastport: 65536; }'), '(0..65535)'],
    ['a bad node id', TEXT.replace('nodeid: 2', 'nodeid: b'), '"nodelist.node.1.nodeid"'],
    ['a bad config_version', totem('config_version: new'), '"totem.config_version"'],
    ['an unknown IP version', totem('ip_version: 4'), 'Invalid ip_version'],
    ['an unknown cipher', totem('crypto_cipher: des'), 'Invalid cipher'],
    ['an unknown hash', totem('crypto_hash: crc'), 'Invalid hash'],
  ])('cannot parse %s', (_, text, error) => {
    expect(checkConfig(world, 'n1', text)).toMatchObject({
      isParserError: true,
      error: expect.stringContaining(error),
    });
  });

  test.each([
    ['no address', TEXT.replace(/.*ring0_addr.*\n/g, ''), 'No interfaces defined'],
    ['an IPv6 address', TEXT.replace('10.0.0.2', 'fd00::2'), 'not simulated'],
    ['an unknown host name', TEXT.replace('10.0.0.2', 'nowhere'), "failed to parse node address 'nowhere'"],
    ['other hosts only', TEXT.replace('n1', 'n9').replace('10.0.0.1', '10.0.0.9'), 'No valid name found'],
    ['an unknown transport', totem('transport: tcp'), 'Invalid transport'],
    ['a cipher without a hash', totem('crypto_hash: none'), 'crypto_cipher requires crypto_hash'],
    ['TCP for a link', totem('interface {; knet_transport: tcp; }'), 'Unrecognised knet_transport'],
    ['no id for itself', TEXT.replace('nodeid: 1', ''), 'explicit nodeid for the local node'],
    [
      'no id for a peer',
      TEXT.replace('nodeid: 2', ''),
      "explicit nodeid to be specified for address '10.0.0.2'",
    ],
    ['a large id', TEXT.replace('nodeid: 2', 'nodeid: 65536'), 'less than 65536'],
    ['IPv6 only', totem('ip_version: ipv6'), "bindnet address '10.0.0.1'"],
    ['a ninth link', withLink(8), 'ring number 8 is bigger than allowed maximum 7'],
    ['a missing key', totem('keyfile: /root/none'), 'Could not open /root/none'],
    ['a short key', totem('keyfile: /root/short.key'), '1016 bits of minimum 1024'],
    ['one id twice', TEXT.replace('nodeid: 2', 'nodeid: 1'), 'Nodeid 1 appears twice'],
    ['a link that it lacks itself', withLink(1, '2'), 'No multicast port specified for interface 1'],
    ['a link that a peer lacks', withLink(1, '1'), 'same number of links'],
    ['two links and a nameless node', withLink(1).replace('name: n2', ''), "must have a 'name'"],
    ['another version', totem('version: 3'), 'only parse version 2'],
    ['an unknown link mode', totem('link_mode: both'), 'link mode "both"'],
    ['two links without knet', totem('transport: udpu', withLink(1)), '2 is too many configured interfaces'],
    ['encryption without knet', totem('transport: udp'), 'only valid for the Knet transport'],
    ['a token below 30 ms', totem('token: 29'), 'token timeout parameter (29 ms)'],
    ['a join timeout below 30 ms', totem('join: 29'), 'join timeout parameter (29 ms)'],
    ['a token too short for its retransmissions', totem('token: 125'), 'Not appropriate token'],
    ['a warning after the timeout', totem('token_warning: 101'), '(101%)'],
    ['a consensus shorter than the join timeout', totem('consensus: 49'), 'less than join timeout (50 ms)'],
  ])('refuses a file with %s', (_, text, error) => {
    expect(checkConfig(world, 'n1', text)).toMatchObject({
      status: 8,
      isParserError: false,
      error: expect.stringContaining(error),
    });
  });

  test.each([
    ['braces in a value', totem('cluster_name: a}b')],
    ['the largest values', plus('quorum', 'two_node: 255', TEXT.replace('nodeid: 2', 'nodeid: 65535'))],
    ['the shortest timeouts', totem('token: 126; join: 30; consensus: 30; token_warning: 100')],
    ['zeros, which stand for the defaults', totem('token: 0; join: 0; consensus: 0')],
    ['an eighth link', withLink(7)],
    ['the shortest key', totem('keyfile: /root/least.key')],
    ['no key and no encryption', totem('secauth: off; keyfile: /root/none; transport: udpu')],
    ['a nameless node on one link', TEXT.replace('name: n2', '')],
    ['its own address under another name', withLink(1).replace('n1', 'n9')],
    ['its own name with another address', TEXT.replace('10.0.0.1', '10.0.0.9')],
    ['its host name as the address', TEXT.replace('10.0.0.1', 'n1')],
  ])('accepts a file with %s', (_, text) => {
    expect(checkConfig(world, 'n1', text)).toMatchObject({ ok: true, nodeId: 1 });
  });
});

test.each([
  ...['version', 'token_warning', 'token_retransmit', 'consensus', 'join', 'hold', 'merge', 'netmtu'].map(
    (key) => ['totem', key],
  ),
  ...[
    'expected_votes',
    'wait_for_all',
    'auto_tie_breaker',
    'last_man_standing',
    'last_man_standing_window',
    'allow_downscale',
  ].map((key) => ['quorum', key]),
])('%s.%s must be a number', (name, key) => {
  expect(parseCorosyncConfig(plus(name, `${key}: yes`)).ok).toBe(false);
});

test.each([
  ...['none', 'aes128', 'aes192', 'aes256'].map((cipher) => `crypto_cipher: ${cipher}`),
  ...['md5', 'sha1', 'sha256', 'sha384', 'sha512'].map((hash) => `crypto_hash: ${hash}`),
  ...['ipv4', 'ipv6-4'].map((version) => `ip_version: ${version}`),
  ...['active', 'rr'].map((mode) => `link_mode: ${mode}`),
  'crypto_cipher: none; crypto_hash: none',
  'interface {; knet_transport: sctp; }',
])('corosync -t accepts %s', (lines) => {
  expect(checkConfig(world, 'n1', totem(lines)).ok).toBe(true);
});

describe('votequorum', () => {
  const BOTH = { autoTieBreaker: true, lastManStanding: true };

  test.each<[number, ClusterOptions, string?]>([
    [0, {}, 'nodelist or quorum.expected_votes must be configured'],
    [0, { config: { expectedVotes: 2 } }],
    [2, { config: { twoNode: true } }],
    [3, { config: BOTH }, 'not available in odd sized cluster'],
    [3, { config: { ...BOTH, waitForAll: true } }],
    [3, { config: BOTH, votes: [2, 1, 1] }],
    [3, { config: { autoTieBreaker: true } }],
    [3, { config: { lastManStanding: true } }],
    [2, { config: { lastManStanding: true }, device: 'ffsplit' }, 'not compatible with last_man_standing'],
    [2, { config: { autoTieBreaker: true }, device: 'ffsplit' }, 'not compatible with auto_tie_breaker'],
    [3, { votes: [2, 1, 1], device: 'lms' }, 'quorum.device.votes must be specified'],
    [3, { device: 'lms' }],
    [2, { votes: [2, 1], device: 'ffsplit' }],
  ])('checks %i nodes with %j', (nodes, options, error) => {
    expect(votequorumError(clusterConfig(nodes, options))).toEqual(error && expect.stringContaining(error));
  });

  test('is the only provider, and need not be named', () => {
    const refusalOf = (text: string) => checkServices(parse(text).root, parse(text).config);
    expect(refusalOf(plus('quorum', 'provider: other'))).toMatchObject({ status: 20, subsystem: 'QUORUM' });
    expect(refusalOf(TEXT.replace(/provider.*/, ''))).toBeUndefined();
  });
});

test.each<[Partial<DeviceConfig>, string?]>([
  [{}],
  [{ tls: 'maybe' }, 'tls value is not valid'],
  [{ tls: 'required' }, "Can't init nss"],
  [{ tls: 'yes' }, "Can't init nss"],
  [{ tls: '1' }, "Can't init nss"],
  [{ tls: 'no' }],
  [{ tls: '0' }],
  [{ host: '' }, 'address is not defined'],
  [{ tieBreaker: '0' }, 'tie_breaker must be'],
  [{ tieBreaker: '12' }],
  [{ votes: 2 }, 'works only if quorum.device.votes'],
  [{ votes: 2, algorithm: 'lms' }],
])('corosync-qdevice without certificates checks %j', (settings, error) => {
  const device: DeviceConfig = { host: '10.0.0.99', algorithm: 'ffsplit', tls: 'off', ...settings };
  expect(deviceStartError(world, 'n1', device)).toEqual(error && expect.stringContaining(error));
});

test('a new key has 2048 bits', () => {
  expect(authkeyText('label')).toHaveLength(256);
});

describe('the settings', () => {
  test('that are simulated survive being written and read', () => {
    const config: CorosyncConfig = {
      ...clusterConfig(2),
      secauth: 'off',
      transport: 'knet',
      linkPriorities: { 0: 5 },
      expectedVotes: 3,
      tokenMs: 5000,
      consensusMs: 7000,
      tokenWarningPercent: 50,
      lastManStandingWindowMs: 900,
      twoNode: false,
      waitForAll: true,
      lastManStanding: true,
      autoTieBreaker: true,
      autoTieBreakerNode: '2',
      device: {
        host: 'w',
        algorithm: 'lms',
        tls: 'off',
        port: 5000,
        tieBreaker: '2',
        keepsActivePartition: false,
        votes: 2,
      },
    };
    const read = parse(formatCorosyncConfig({ ...config, nodes: config.nodes.toReversed() }));
    expect(read.config).toEqual(config);
    expect(ignoredCorosyncSettings(read.root)).toEqual([]);
  });

  test('have defaults, and older spellings', () => {
    const nodes = plus('nodelist', 'node {; ring1_addr: b; }; node {; ring0_addr: a; }', '');
    const text = totem(
      'interface {; ringnumber: 1; knet_link_priority: 9; }; interface {; knet_link_priority: 2; }',
      nodes,
    );
    expect(parse(text).config).toMatchObject({
      configVersion: 0,
      linkNumbers: [0, 1],
      linkPriorities: { 0: 2, 1: 9 },
      nodes: [{ votes: 1, name: '' }, { name: 'a' }],
    });
    expect(parse(TEXT).config.linkPriorities).toBeUndefined();
    const deviceOf = (lines: string) => parse(plus('quorum', `device {; ${lines}; }`)).config.device;
    expect(deviceOf('model: net')).toMatchObject({ algorithm: 'ffsplit', tls: 'on' });
    expect(deviceOf('votes: 1')).toBeUndefined();
    for (const [word, isOn] of Object.entries({ yes: true, on: true, off: false }))
      expect(
        deviceOf(`model: net; net {; keep_active_partition_tie_breaker: ${word}; }`)?.keepsActivePartition,
      ).toBe(isOn);
  });

  test('are listed if the simulator ignores them', () => {
    const ignored = (text: string) => ignoredCorosyncSettings(parse(text).root);
    expect(ignored(formatCorosyncConfig(clusterConfig(2, { device: 'ffsplit' })))).toEqual([]);
    expect(ignored(totem('link_mode: rr; token: 5000', TEXT.replace(/provider.*/, '')))).toEqual([
      'corosync.conf: totem.link_mode: rr',
      'corosync.conf: running without quorum.provider',
    ]);
  });

  test.each<[number, Partial<CorosyncConfig>, number[]]>([
    [1, {}, [3000, 3600, 2250]],
    [2, {}, [3000, 3600, 2250]],
    [3, {}, [3125, 3750, 2343]],
    [4, { tokenCoefficientMs: undefined }, [4300, 5160, 3225]],
    [2, { tokenMs: 1000, consensusMs: 9000, tokenWarningPercent: 50 }, [1000, 9000, 500]],
  ])('of %i nodes with %j give the token, consensus and warning times %j', (nodes, config, times) => {
    expect(
      [tokenMs, consensusMs, tokenWarningMs].map((timeOf) => timeOf(clusterConfig(nodes, { config }))),
    ).toEqual(times);
  });
});
