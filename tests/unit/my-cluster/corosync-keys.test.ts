/** The keys of corosync.conf(5), votequorum(5) and corosync-qdevice(8). */
import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { assess } from '#my-cluster/sentences/report-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { clusterOf, corosyncConf, rowsOf } from './support.ts';

const NAMES = ['ash', 'elm', 'oak', 'yew'];
const PROMPT = 'root@ash:~# cat /etc/pve/corosync.conf\n';
const ones = (keys: string) => keys.replace(/(\S+)\s*/g, '$1: 1\n');
const section = (name: string, body: string) => `${name} {\n${body}}\n`;
const conf = (size: number, options = '') =>
  PROMPT + corosyncConf(NAMES.slice(0, size)).replace('provider:', `${options}\nprovider:`);
const device = (inner = 'votes: 1\n', net = '') =>
  section('device', `model: net\n${inner}${section('net', `host: 10.0.9.9\n${net}`)}`);
const codes = (text: string) => risksOf(clusterOf(text)).map(({ code }) => code);

function reportOf(text: string) {
  const cluster = clusterOf(text);
  const rows = rowsOf(cluster);
  const quorums = (kind: string) =>
    rows.flatMap((row) => (row.failure.kind === kind ? row.impact.quorum : []));
  return { notes: assess(myClusterTexts('en'), cluster, rows).notChecked.join('\n'), quorums };
}

const LOGGING = ones(
  'to_stderr to_logfile to_syslog logfile logfile_priority syslog_facility syslog_priority debug',
);
const INTERFACE = section(
  'interface',
  ones(`linknumber knet_link_priority knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count
    knet_transport bindnetaddr broadcast mcastaddr mcastport ttl`),
);
const SUBSYSTEM = section('logger_subsys', `subsys: QUORUM\n${LOGGING}`);
const TOP_LEVEL = [
  section(
    'totem',
    ones(`version clear_node_high_bit crypto_model crypto_hash crypto_cipher secauth keyfile key link_mode netmtu
      transport cluster_name config_version ip_version ip_dscp token token_warning token_coefficient token_retransmit
      knet_compression_model knet_compression_threshold knet_compression_level hold token_retransmits_before_loss_const
      join send_join consensus merge downcheck fail_recv_const seqno_unchanged_const heartbeat_failures_allowed
      max_network_delay window_size max_messages miss_count_const knet_pmtud_interval knet_mtu block_unlisted_ips
      cancel_token_hold_on_retransmit`) + INTERFACE,
  ),
  section('logging', ones('timestamp fileline function_name blackbox') + LOGGING + SUBSYSTEM),
  section(
    'system',
    ones('qb_ipc_type sched_rr priority move_to_root_cgroup allow_knet_handle_fallback state_dir'),
  ),
  section(
    'resources',
    `watchdog_device: off\n${section('system', section('load_15min', ones('max recovery')))}`,
  ),
  section('nozzle', 'name: noz0\nipaddr: 10.7.0.0\nipprefix: 24\nmacaddr: 54:54:01:00:00:00\n'),
  section('uidgid', 'uid: monitor\ngid: monitor\n'),
];
const HEURISTICS = section(
  'heuristics',
  `mode: off\n${ones('timeout sync_timeout interval')}exec_gw-1: /bin/sh -c "ping gw || { echo down: gw; }"\n`,
);
const DEVICE = device(
  ones('votes timeout sync_timeout') + HEURISTICS,
  `algorithm: ffsplit\ntie_breaker: lowest\nkeep_active_partition_tie_breaker: on\n${ones('tls port connect_timeout force_ip_version')}`,
);

describe('the keys of the manuals', () => {
  it('are known in a whole file', () => {
    const { flaws, read } = clusterOf(conf(2, DEVICE) + TOP_LEVEL.join('')).inventory;
    expect([flaws, read]).toEqual([undefined, ['corosync']]);
  });

  it.each([...TOP_LEVEL, INTERFACE, SUBSYSTEM, DEVICE, HEURISTICS])(
    'are known in an excerpt (%#)',
    (text) => {
      expect(clusterOf(PROMPT + text).inventory.flaws).toBeUndefined();
    },
  );

  it.each([
    [conf(2, 'two_nodes: 1'), 'quorum: two_nodes'],
    [conf(2) + section('totem', 'kye: secret\n'), 'totem: kye'],
    [conf(2).replace('quorum_votes', 'quorum_vote'), 'node: quorum_vote'],
  ])('are reported if misspelt, without asking for the file again (%#)', (text, quoted) => {
    const { notes } = reportOf(text);
    expect(notes).toContain(`not understood: “${quoted}”`);
    expect(notes).not.toMatch(/secret|Add the whole of/);
  });
});

describe('a quorum option', () => {
  it.each([
    [section('quorum', 'two_node: 1\n'), ['twoNode']],
    ['root@ash:~# grep two_node /etc/pve/corosync.conf\n  two_node: 1\n', ['twoNode']],
    [conf(2, 'two_node: 1\nwait_for_all: 0'), ['twoNode', 'startsAlone']],
    ['Expected votes: 2\nTotal votes: 2\nFlags: 2Node Quorate\n', ['twoNode', 'startsAlone']],
    [conf(3, 'wait_for_all: 1'), ['waitsForAll']],
    [conf(2, device('votes: 0\n')), ['twoVotes', 'votelessQdevice']],
    [conf(1, device('votes: 0\n')), ['votelessQdevice']],
    [conf(3, 'expected_votes: 3'), []],
  ])('gives its risks (%#)', (text, expected) => {
    expect(codes(text)).toEqual(expected);
    expect(clusterOf(text).inventory.quorumDoubts).toBeUndefined();
  });

  it.each([
    [3, 'expected_votes: 5', 'expected_votes: 5', 'unknown', 'unknown'],
    [3, 'last_man_standing: 1', 'last_man_standing: 1', 'holds', 'holds'],
    [3, 'auto_tie_breaker: 1\nwait_for_all: 1', 'wait_for_all: 1', 'unknown', 'unknown'],
    [3, 'allow_downscale: 1', 'allow_downscale: 1', 'holds', 'holds'],
    [
      2,
      'auto_tie_breaker: 1\nauto_tie_breaker_node: 2 1',
      'auto_tie_breaker_node: 2 1',
      'unknown',
      'unknown',
    ],
    [2, device('votes: 1\n', 'tie_breaker: highest\n'), 'tie_breaker: highest', 'holds', 'unknown'],
    [2, device('heuristics {\nmode: on\n}\n'), 'heuristics mode: on', 'holds', 'unknown'],
    [2, device('votes: 2\n'), 'device votes: 2', 'unknown', 'unknown'],
    [2, device('', 'algorithm: 2nodelms\n'), 'algorithm: 2nodelms', 'unknown', 'unknown'],
    [2, `two_node: 1\n${device()}`, 'two_node: 1, device', 'unknown', 'unknown'],
  ])('is named, and leaves open only what it can change (%#)', (size, option, quoted, node, cable) => {
    const { notes, quorums } = reportOf(conf(size, option));
    expect(notes).toContain(`“${quoted}”`);
    expect(notes).not.toContain('not understood');
    expect([quorums('node')[0], quorums('cable')[0]]).toEqual([node, cable]);
  });
});
